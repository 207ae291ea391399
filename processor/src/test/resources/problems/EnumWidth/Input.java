package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEnum(type = long.class) enum Status { @KafkaCode(0) NEW }
    //                    ^ [EnumWidth] An enum cannot be encoded as long. Write `type = byte.class`, `short.class` or `int.class`.
}

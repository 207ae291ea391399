package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(-128) LOW, @KafkaCode(127) HIGH, @KafkaCode(128) OVER }
    //                                                                   ^ [CodeRange] Code 128 does not fit an int8. Use a code from -128 to 127 or, if the enum is not released yet, write `@KafkaEnum(type = short.class)` on it.

    @KafkaEnum(type = short.class) enum Wide { @KafkaCode(-32769) UNDER }
    //                                                    ^ [CodeRange] Code -32769 does not fit an int16. Use a code from -32768 to 32767 or, if the enum is not released yet, write `@KafkaEnum(type = int.class)` on it.
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [EnumEmpty] Enum Status has no constant that can be written. Add one without @KafkaUnknown.

    enum Status {}
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}

    @KafkaEnum(type = short.class)
 // ^ [EnumWithoutCodes] @KafkaEnum sets the width of codes, but Status has none. Write `@KafkaCode(0)`, `@KafkaCode(1)`, ... on its constants, or remove @KafkaEnum to encode their names.
    enum Status { NEW }
}

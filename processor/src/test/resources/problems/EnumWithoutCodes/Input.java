package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            Status status,
            //     ^ [EnumWithoutCodes] Enum Status has no codes, and ordinals change when constants move. Write `@KafkaCode(0)`, `@KafkaCode(1)`, ... on its constants, or `adapter = ...` on the field if you cannot change it.
            List<java.time.DayOfWeek> days) {}
            //                        ^ [EnumWithoutCodes] Enum DayOfWeek has no codes, and ordinals change when constants move. Write `@KafkaCode(0)`, `@KafkaCode(1)`, ... on its constants, or `adapter = ...` on the field if you cannot change it.

    enum Status { NEW }
}

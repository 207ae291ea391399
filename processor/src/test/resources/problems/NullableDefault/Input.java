package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(nullable = "0+", defaultValue = "7") Long count,
            //                                          ^ [NullableDefault] count is nullable, so its default is null. Remove `defaultValue` or, if the field was released with it, remove `nullable`.
            @KafkaField(nullable = "0+", defaultValue = "null") UUID id) {}
}

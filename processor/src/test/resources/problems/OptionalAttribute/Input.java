package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Order(
            @KafkaField(nullable = "1+") Optional<String> note,
            //                     ^ [OptionalAttribute] note is optional, so it can be empty in all of its versions and is empty by default. Remove `nullable` or, if the field was released with it, keep the type that it had.
            @KafkaField(defaultValue = "7") OptionalInt count,
            //                         ^ [OptionalAttribute] count is optional, so it can be empty in all of its versions and is empty by default. Remove `defaultValue` or, if the field was released with it, keep the type that it had.
            @KafkaField(absent = "-1", nullable = "0+") OptionalInt epoch,
            //                                    ^ [OptionalAttribute] epoch is optional, so it can be empty in all of its versions and is empty by default. Remove `nullable` or, if the field was released with it, keep the type that it had.
            @KafkaField(versions = "1+", nullable = "1+", defaultValue = "null") Optional<String> repeated) {}
}

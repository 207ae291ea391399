package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Stock(@KafkaField(tag = 1, name = "Quantity") long qty) {
    //                                                        ^ [RetiredNameReused] "qty" is the JSON name of the retired field Retired.qty, so JSON input and Connect sources would drop a value of that name. Rename the new field to quantity in Java and in any Jackson annotation, which keeps its bytes, and send its values under that name. If no JSON is read into it, write `@SuppressWarnings("wirecord")` on it.
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int qty) {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Renamed(@KafkaField(tag = 1, name = "Quantity") long quantity) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int qty) {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Suppressed(@SuppressWarnings("wirecord") @KafkaField(tag = 1, name = "Quantity") long qty) {
        @KafkaRetired
        record Retired(@KafkaField(tag = 0) int qty) {}
    }
}

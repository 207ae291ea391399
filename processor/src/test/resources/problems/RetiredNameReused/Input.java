package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-5", flexible = "0+")
    record Stock(@KafkaField(tag = 1, name = "Quantity") long qty) {
    //                                                        ^ note [RetiredNameReused] "qty" is the JSON name of the retired field Retired.qty, so JSON input and Connect sources drop a value of that name. Send the values of this field as "quantity", and give it that name in Java and in any Jackson annotation.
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

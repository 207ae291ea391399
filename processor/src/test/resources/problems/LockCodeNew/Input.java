package org.example;

import dev.wirecord.annotation.*;
import java.util.Map;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status,
            //     ^ [LockCodeNew] Code 1 (PAID) of status is new, but versions 0-1 were locked without a @KafkaUnknown fallback, so their readers reject it. Give status a type with only the locked codes, and use the new code in a new Optional field with `versions = "2+"`, and raise the message to "0-2". Or, if all readers will be upgraded before the code is written, add the line `1 = PAID` to the codes of org.example.Input.Order.Status in the wire lock.
            Map<Status, Integer> counts) {}
            //                   ^ [LockCodeNew] Code 1 (PAID) of the key of counts is new, but released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key. Give counts a type with only the locked codes, and use the new code in a new Optional field with `versions = "2+"`, and raise the message to "0-2". Or, if all readers will be upgraded before the code is written, add the line `1 = PAID` to the codes of org.example.Input.Order.Counts.Key in the wire lock.
}

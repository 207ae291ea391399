package org.example;

import dev.wirecord.annotation.*;
import java.util.Map;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status,
            //     ^ [LockCodeNew] Code 1 (PAID) of status is new, but versions 0-1 were locked without a @KafkaUnknown fallback, so their readers reject it. Give status a type with only the locked codes, and add `@KafkaField(versions = "2+") Input.Status newStatus`, and raise org.example.Input.Order to `versions = "0-2"`. Or, if all deployed readers accept unknown values, change its line in the wire lock to `Status int8 0+ as enum fallback 0+`. Or, if all readers will be upgraded before the code is written, add the line `1 = PAID` to the codes of org.example.Input.Order.Status in the wire lock. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.
            Map<Status, Integer> counts) {}
            //                   ^ [LockCodeNew] Code 1 (PAID) of the key of counts is new, but released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key. Give counts a type with only the locked codes, and add `@KafkaField(versions = "2+") Map<Input.Status, Integer> newCounts`, and raise org.example.Input.Order to `versions = "0-2"`. Or, if all readers will be upgraded before the code is written, add the line `1 = PAID` to the codes of org.example.Input.Order.Counts.Key in the wire lock. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
            //                   ^ note [LockEnumClosed] the key of counts has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.
}

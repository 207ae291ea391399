package org.example;

import dev.wirecord.annotation.*;
import java.util.Map;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status,
            //     ^ [LockCodeNew] PAID is new in status, but released readers of versions 0-1 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. In wire.lock, add the line `1 = PAID` below the line of Status in the block of org.example.Input.Order, and indent it by two more spaces than that line. If all deployed readers already accept unknown values, change the field's line to `Status int8 0+ as enum fallback 0+` instead. If old readers must keep working, see "New codes" in the manual's lock.md.
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.
            Map<Status, Integer> counts) {}
            //                   ^ [LockCodeNew] PAID is new in the key of counts, but released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key. Upgrade all readers before you write it. In wire.lock, add the line `1 = PAID` below the line of Key under Counts in the block of org.example.Input.Order, and indent it by two more spaces than that line. If old readers must keep working, see "New codes" in the manual's lock.md.
            //                   ^ note [LockEnumClosed] the key of counts has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.
}

package org.example;

import dev.wirecord.annotation.*;
import java.util.Map;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }
    //                               ^ [LockCodeNew] PAID is new in status of Order, but released readers of versions 0-1 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. Then write `@SuppressWarnings("wirecord")` on PAID, which confirms it for every message of this module. If all deployed readers already accept unknown values, change the field's line to `Status int8 0+ as enum fallback 0+` instead. If old readers must keep working, see "New codes" in the manual's lock.md. For Order: PAID is new in the key of counts of Order, but released readers reject it: even with a @KafkaUnknown fallback, two unknown codes in one Map are a duplicate key.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status,
            Map<Status, Integer> counts) {}
}

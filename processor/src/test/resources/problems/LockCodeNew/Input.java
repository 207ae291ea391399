package org.example;

import dev.wirecord.annotation.*;
import java.util.Map;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(1) PAID, @KafkaUnknown UNKNOWN }
    //                               ^ [LockCodeNew] PAID is new in status of Order, but released readers of versions 0-1 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. Then write `@SuppressWarnings("wirecord")` on PAID, which confirms it for every message of this module. If all deployed readers already accept unknown values, change the field's line to `Status int8 0+ as enum fallback 0+` instead. If old readers must keep working, see "New codes" in the manual's lock.md.

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status,
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in an `OpenEnum`, which keeps its bytes.
            Map<Status, Integer> counts) {}
            //                   ^ note [LockEnumClosed] the key of counts has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in an `OpenEnum`, which keeps its bytes.
}

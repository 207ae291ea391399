package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameNew] PAID is new in status, but released readers of versions 0-1 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. In wire.lock, add the line `"PAID"` below the line of Status in the block of org.example.Input.Order, and indent it by two more spaces than that line. If old readers must keep working, see "New codes" in the manual's lock.md.
            //     ^ note [LockEnumClosed] status has a new constant, but is not an OpenEnum, so released programs cannot rewrite values that have it. Upgrade them before you write it, and wrap the enum in `OpenEnum<...>`, which keeps its bytes.

    enum Status { NEW, PAID }
}

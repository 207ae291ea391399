package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}

    enum Status { NEW, PAID }
    //                 ^ [LockNameNew] PAID is new in status of Order, but released readers of versions 0-1 reject it, because they have no @KafkaUnknown fallback. Upgrade all readers before you write it. Then write `@SuppressWarnings("wirecord")` on PAID, which confirms it for every message of this module. If old readers must keep working, see "New codes" in the manual's lock.md.
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameRemoved] Constant PAID of status is locked, but was renamed or removed. If it was renamed, write `@KafkaName("PAID")` on it; otherwise restore it, because peers and stored data have its name. To remove it, wrap the enum in `OpenEnum<...>`, which keeps such values. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.

    enum Status { NEW, SETTLED }
}

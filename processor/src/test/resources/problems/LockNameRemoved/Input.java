package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameRemoved] Constant PAID of status is locked, but was renamed or removed. If it was renamed, write `@KafkaName("PAID")` on it; otherwise restore it, because peers and stored data have its name. To remove it, wrap the enum in an `OpenEnum`, which keeps such values. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.

    enum Status { NEW, SETTLED }
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status) {}
            //     ^ [LockCodeRemoved] Code 1 (PAID) of status is locked, but was removed. Restore it with `@KafkaCode(1)`, because peers and stored data may still use it. To remove it, wrap the enum in an `OpenEnum`, which keeps such values. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}

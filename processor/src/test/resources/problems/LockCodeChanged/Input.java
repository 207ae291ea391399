package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(2) PAID }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status) {}
            //     ^ [LockCodeChanged] PAID in status is locked with code 1, but has code 2. Write `@KafkaCode(1)` on it. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}

package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.OpenEnum;

class Input {

    enum Status {
        @KafkaCode(0) NEW,
        @KafkaCode(1) CANCELED
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Order(
            OpenEnum<Status> status) {}
            //               ^ [LockCodeReserved] CANCELED has code 1, which status reserves for the removed constant PAID, whose stored values it would read. Give it code 2. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}

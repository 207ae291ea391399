package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) long tip) {}
            //                        ^ [LockTagReused] tip has tag 0, which is retired, so stored values of Discount would be read as it. Restore the @KafkaRetired component, and write `@KafkaField(tag = 1439820) long tip`. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
}

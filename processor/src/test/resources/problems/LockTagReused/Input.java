package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) long tip) {}
            //                        ^ [LockTagReused] tip has tag 0, which is retired, so stored values of Discount would be read as it. Restore the @KafkaRetired component, and write `@KafkaField(tag = 1) long tip`. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}

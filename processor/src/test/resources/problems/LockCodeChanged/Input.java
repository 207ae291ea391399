package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(2) PAID }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status) {}
            //     ^ [LockCodeChanged] PAID in status is locked with code 1, but has code 2. Write `@KafkaCode(1)` on it. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}

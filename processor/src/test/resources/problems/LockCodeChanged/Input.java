package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW, @KafkaCode(2) PAID }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status) {}
            //     ^ [LockCodeChanged] PAID in status is locked with code 1, but has code 2. Write `@KafkaCode(1)` on it. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}

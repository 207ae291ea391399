package org.example;

import dev.wirecord.annotation.*;

class Input {

    enum Status { @KafkaCode(0) NEW }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Order(
            Status status) {}
            //     ^ [LockCodeRemoved] Code 1 (PAID) of status is locked, but was removed. Restore it with `@KafkaCode(1)`, because peers and stored data may still use it. To remove it, wrap the enum in an `OpenEnum`, which keeps such values. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}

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
            //               ^ [LockCodeReserved] CANCELED has code 1, which status reserves for the removed constant PAID, whose stored values it would read. Give it code 2. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}

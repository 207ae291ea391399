package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameRemoved] Constant PAID of status is locked, but was renamed or removed. If it was renamed, write `@KafkaName("PAID")` on it; otherwise restore it, because peers and stored data have its name. To remove it, wrap the enum in an `OpenEnum`, which keeps such values. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.

    enum Status { NEW, SETTLED }
}

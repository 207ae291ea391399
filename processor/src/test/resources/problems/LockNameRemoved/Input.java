package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            Status status) {}
            //     ^ [LockNameRemoved] Constant PAID of status is locked, but was renamed or removed. Restore it, because peers and stored data have its name.

    enum Status { NEW, SETTLED }
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
 // ^ [LockFormat] Line 1 of wire.lock declares format 6, but this processor reads formats 1 to 5. Upgrade Wirecord.
            int id) {}
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record Order(
            @KafkaField(tag = 0) long tip) {}
            //                        ^ [LockTagReused] tip has tag 0, which is retired, so stored values of Discount would be read as it. Restore the @KafkaRetired component, and write `@KafkaField(tag = 1439820) long tip`. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
}

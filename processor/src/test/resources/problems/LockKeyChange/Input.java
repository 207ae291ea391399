package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = false)
    record Order() {
        @KafkaRetired
        record Retired(@KafkaField(after = "") int region) {}
                                                // ^ [LockKeyChange] Retired.region is retired, so it is written as its default, which released programs then read. With this edit, an equal value can get other bytes, which moves a key to another partition, and breaks a foreign-key join. If Order is a key or a value in the left table of such a join, undo this edit. Otherwise write `@SuppressWarnings("wirecord")` on region, and remove it once wire.lock has the edit.
    }
}

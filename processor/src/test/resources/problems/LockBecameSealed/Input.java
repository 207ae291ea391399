package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = false)
    sealed interface Payment {
        // ^ [LockBecameSealed] Payment is locked as a single event, and a sealed interface has other bytes, so neither could read the other's values. Restore it, and declare the sealed interface under another name, for a new topic. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build.
        @KafkaCode(0)
        record Received(int id) implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }
}

package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent
    sealed interface Payment {
        // ^ [LockBecameSealed] Payment is locked as a single event, and a sealed interface has other bytes, so neither could read the other's values. Restore it, and declare the sealed interface under another name, for a new topic. Or, if it was never released, delete the block of org.example.Input.Payment in the wire lock.
        @KafkaCode(0)
        record Received(int id) implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }
}

package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaEvent(byName = false)
    sealed interface Payment {
        // ^ [LockBecameSealed] Payment is locked as a single event, and a sealed interface has other bytes, so neither could read the other's values. Restore it, and declare the sealed interface under another name, for a new topic. If org.example.Input.Payment itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md.
        @KafkaCode(0)
        record Received(int id) implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }
}

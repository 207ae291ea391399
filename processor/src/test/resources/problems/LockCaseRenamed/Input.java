package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    sealed interface Order {}
    //     ^ [LockCaseRenamed] Case Placed of value is locked, but was renamed or removed. If it was renamed, write `@KafkaStruct(name = "Placed")` on it; otherwise restore it, because stored values have it. If this corrects a copy of another service's event, name the original with `copyOf` instead. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.

    record Created() implements Order {}

    @KafkaUnknown
    record Other(dev.wirecord.type.TaggedFields fields) implements Order {}
}

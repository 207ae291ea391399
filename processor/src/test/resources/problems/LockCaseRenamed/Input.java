package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    sealed interface Order {}
    //     ^ [LockCaseRenamed] Case Placed of Order is locked, but was renamed or removed. If it was renamed, write `@KafkaStruct(name = "Placed")` on it; otherwise restore it, because stored values have it. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md. If this corrects a copy of another service's event, name the original with `copyOf` instead.

    record Created() implements Order {}

    @KafkaUnknown
    record Other(dev.wirecord.type.TaggedFields fields) implements Order {}
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    sealed interface Order {}
    //     ^ [LockCaseRenamed] Case Placed of Order is locked, but was renamed or removed. If it was renamed, write `@KafkaStruct(name = "Placed")` on it; otherwise restore it, because stored values have it. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build. If this corrects a copy of another service's event, name the original with `copyOf` instead.

    record Created() implements Order {}

    @KafkaUnknown
    record Other(dev.wirecord.type.TaggedFields fields) implements Order {}
}

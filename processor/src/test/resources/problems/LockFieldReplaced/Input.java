package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(Long quantity, dev.wirecord.type.TaggedFields unknown) {}
    //                ^ [LockFieldReplaced] qty was removed from Order in the edit that adds quantity, so its stored values would no longer be read. If it is moved or replaced, restore it and keep both; see "Move or widen a field" in the manual's events.md. If no program uses it and the event is not a Kafka key, declare `@KafkaRetired record Retired(@KafkaField(tag = 912927) Integer qty) {}` in Order instead. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}

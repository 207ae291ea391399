package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String comment, dev.wirecord.type.TaggedFields unknown) {}
    //                  ^ [LockFieldRenamed] note was removed and comment was added with the same type, which looks like a rename. If it is one, write `@KafkaField(name = "Note") String comment`, which keeps the stored values. Otherwise restore note or, if no program uses it, move it into a nested @KafkaRetired record. If the locked layout was never deployed or stored, restore wire.lock from your last release, or delete it before your first release, and run a clean build. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}

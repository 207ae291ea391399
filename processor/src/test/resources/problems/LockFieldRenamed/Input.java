package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String comment, dev.wirecord.type.TaggedFields unknown) {}
    //                  ^ [LockFieldRenamed] note was removed and comment was added with the same type, which looks like a rename. If it is one, write `@KafkaField(name = "Note") String comment`, which keeps the stored values. Otherwise restore note or, if no program uses it, move it into a nested @KafkaRetired record. If org.example.Input.Order itself was never released, you can delete its block from wire.lock, but values that are already stored may then be misread. For an unreleased field, or if nothing is released yet, see "Undo an unreleased edit" in the manual's lock.md. If this corrects a copy of another service's event, name the original with `copyOf` instead.
}

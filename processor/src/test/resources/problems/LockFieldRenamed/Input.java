package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String comment, dev.wirecord.type.TaggedFields unknown) {}
    //                  ^ [LockFieldRenamed] comment is new, and Note of the same type was removed. If it was renamed, write `@KafkaField(name = "Note") String comment`, which keeps the stored values. Otherwise retire the old field, or remove it in a build of its own. If this corrects a copy of another service's event, name the original with `copyOf` instead. If it was never released, restore the block of org.example.Input.Order in the wire lock from the last release, or delete the block to start again.
}

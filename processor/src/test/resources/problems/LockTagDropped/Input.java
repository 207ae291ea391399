package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "1", flexible = "0+")
    record Order(
            int count,
            @KafkaField(tag = 0)
            String note) {}
            //     ^ [LockTagDropped] note would be lost whenever a released program writes a value that it has read, because it has no TaggedFields in Order. First deploy a release that has `TaggedFields unknown` in Order, and no new field. If no program writes what it has read, or that loss is intended, write `@SuppressWarnings("wirecord")` on note, and remove it once wire.lock has the edit.
}

package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaValue
    record Sku(String value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockDefaultConverted/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            @KafkaField(tag = 0)
            Sku sku,
            //  ^ note [LockDefaultConverted] sku is new, so for all values without it, a wrapper or adapter gets an empty or zero default. If it rejects that, those values are unreadable: revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and write `@KafkaField(tag = 0) Optional<Input.Sku> sku`.
            TaggedFields unknown) {}
}

package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Order(
 // ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockDefaultNotNull/wire.lock is out of date for org.example.Input.Order. Run a clean build in the default mode, `update`, and commit the file.
            @KafkaField(tag = 0, nullable = "0+")
            String coupon,
            //     ^ note [LockDefaultNotNull] coupon is new and nullable, but values without it read as empty or zero, and not as null. Unless that is intended, revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and write `@KafkaField(tag = 0, nullable = "0+", defaultValue = "null") String coupon`.
            TaggedFields unknown) {}
}

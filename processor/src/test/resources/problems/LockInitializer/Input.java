package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

class Input {

    @KafkaEvent
    static class Order {
    //     ^ [LockOutOfDate] The wire lock src/test/resources/problems/LockInitializer/wire.lock is out of date for org.example.Input.Order. Run a clean build with `-Awirecord.lock.mode=update`, and commit the file.
        @KafkaField(tag = 0)
        List<String> notes = new ArrayList<>();
        //           ^ note [LockInitializer] notes is new, so decoding sets it to null for all values without it, whatever its initializer is. If Order does not accept null there, revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and write `@KafkaField(tag = 0, nullable = "none") List<String> notes`, which is empty instead.

        @KafkaField(tag = 1)
        Instant paidAt = Instant.now();
        //      ^ note [LockInitializer] paidAt is new, so decoding sets it to null for all values without it, whatever its initializer is. If Order does not accept null there, declare it as an Optional.

        @KafkaField(tag = 2, nullable = "none")
        List<String> labels;

        @KafkaField(tag = 3)
        Optional<String> coupon;

        TaggedFields unknown;
    }
}

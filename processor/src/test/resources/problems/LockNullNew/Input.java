package org.example;

import dev.wirecord.annotation.*;
import dev.wirecord.type.TaggedFields;
import java.util.List;
import java.util.UUID;

class Input {

    @interface NonNull {}

    @KafkaEvent(byName = false)
    record Order(
            @KafkaField(tag = 0) List<String> labels,
                                           // ^ note [LockNullNew] labels is new, so it is null in every old value, and Order has its own canonical constructor. If Order rejects null, those values are unreadable; if it substitutes a value, writing them again changes their bytes. To avoid null, revert this edit in wire.lock (if it is already merged, see "Undo a merged edit" in the manual's lock.md) and write `@KafkaField(tag = 0, nullable = "none") List<String> labels`, which is empty instead.
            TaggedFields unknown) {
        Order {
            labels = List.copyOf(labels);
        }
    }

    @KafkaEvent(byName = false)
    record Refund(
            @KafkaField(tag = 0) @NonNull UUID order,
                                            // ^ note [LockNullNew] order is new, so it is null in every old value, and it is annotated as non-null. If Refund rejects null, those values are unreadable; if it substitutes a value, writing them again changes their bytes. To avoid null, declare it as an Optional.
            @KafkaField(tag = 1) String reason,
            TaggedFields unknown) {}
}

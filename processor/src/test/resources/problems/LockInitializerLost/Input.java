package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    static class Order {
        String id;
        String tier = "STANDARD";
        //     ^ [LockInitializerLost] tier is new, so decoding would set it to null for all values without it, in place of its initializer. To read the initializer, write `@KafkaField(defaultValue = "STANDARD") String tier`. If your code handles null there, write `@KafkaField(defaultValue = "null") String tier`.
        java.util.List<String> notes = new java.util.ArrayList<>();
        //                     ^ [LockInitializerLost] notes is new, so decoding would set it to null for all values without it, in place of its initializer. If the initializer is empty, write `@KafkaField(nullable = "none") List<String> notes`. If your code handles null there, write `@KafkaField(defaultValue = "null") List<String> notes`.
        java.time.Instant createdAt = java.time.Instant.now();
        //                ^ [LockInitializerLost] createdAt is new, so decoding would set it to null for all values without it, in place of its initializer. If your code handles null there, write `@KafkaField(defaultValue = "null") Instant createdAt`.
        dev.wirecord.type.TaggedFields unknown;
    }
}

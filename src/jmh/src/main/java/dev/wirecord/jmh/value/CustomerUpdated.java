package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event that is mostly text. */
@KafkaEvent
public record CustomerUpdated(
        Long customerId,
        Instant updatedAt,
        String name,
        String email,
        @Nullable String phone,
        OrderPlaced.@Nullable Address address,
        List<String> interests,
        Map<String, String> preferences) {}

package dev.wirecord.samples.events;

import dev.wirecord.annotation.KafkaEvent;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A parcel has left the warehouse. Any reference can be null; {@code @Nullable} is only for nullness checkers. */
@KafkaEvent(byName = true)
public record ParcelShipped(Long orderId, @Nullable String carrier, int items, Instant at) {}

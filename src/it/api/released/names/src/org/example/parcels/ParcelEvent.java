package org.example.parcels;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** A sealed event by name. An earlier generation of {@code Sent} had the component {@code Long discount}. */
@KafkaEvent(byName = true)
public sealed interface ParcelEvent {

    record Sent(UUID id, Recipient recipient, List<String> labels, Size size, int grams, TaggedFields unknown)
            implements ParcelEvent {}

    record Delivered(UUID id, Instant at) implements ParcelEvent {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements ParcelEvent {}

    enum Size {
        SMALL,
        LARGE
    }
}

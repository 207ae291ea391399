package org.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.TaggedFields;
import java.util.List;

@KafkaEvent(byName = true)
@SuppressWarnings("wirecord")
public record Parcel(Long orderId, String carrier, List<String> stops, TaggedFields unknown) {}

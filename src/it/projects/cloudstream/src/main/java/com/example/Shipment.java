package com.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;

/** An event whose topic has left JSON, and which a REST endpoint still returns. */
@KafkaEvent(byName = false)
public record Shipment(OpenEnum<Order.Status> status, TaggedFields unknown) {}

package dev.wirecord.processor.kafka;

/** One of the user's fields, and the field of Kafka that it stands for. */
record FieldPair(WireField own, WireField kafka) {}

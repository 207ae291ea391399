package dev.wirecord.net.internal;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.kafka.KafkaCodecs;

/** Kafka's own messages, for built-in handling that must work whatever the user's registry contains. */
public final class Catalog {
    public static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    public static final Frames FRAMES = new Frames(REGISTRY);

    private Catalog() {}
}

package dev.wirecord.net.internal;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.MessageType;

/** Kafka's own messages, for built-in handling that must work whatever the user's registry contains. */
public final class Catalog {
    public static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    public static final Frames FRAMES = new Frames(REGISTRY);

    /** Generous, because requests are limited when they are read, and clients choose the size of their responses. */
    public static final ReadLimits LIMITS = ReadLimits.DEFAULT.withMaxFrameBytes(1 << 30);

    private Catalog() {}

    /** Returns the APIs of a registry, completed with those of Kafka's that it lacks. */
    public static CodecRegistry complete(CodecRegistry registry) {
        return REGISTRY.with(registry.entries().stream()
                .filter(entry -> entry.type() == MessageType.REQUEST || entry.type() == MessageType.RESPONSE)
                // Retired APIs have no codec.
                .filter(entry -> !entry.versions().isNone())
                .map(entry -> entry.type() == MessageType.REQUEST
                        ? registry.request(entry.apiKey())
                        : registry.response(entry.apiKey()))
                .toArray(MessageCodec<?>[]::new));
    }
}

package dev.wirecord.net.internal;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.MessageType;
import java.util.Set;
import java.util.stream.Collectors;

/** Kafka's own messages, for built-in handling that must work whatever the user's registry contains. */
public final class Catalog {
    public static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    public static final Frames FRAMES = new Frames(REGISTRY);

    /** Generous, because requests are limited when they are read, and clients choose the size of their responses. */
    public static final ReadLimits LIMITS = ReadLimits.DEFAULT.withMaxFrameBytes(1 << 30);

    private Catalog() {}

    /**
     * Returns the keys of the custom APIs in a registry. The key alone does not identify them, because a custom API may use one
     * of Kafka's. A fork's request with Kafka's key and message name is still Kafka's API.
     */
    public static Set<Integer> customApis(CodecRegistry registry) {
        return registry.apis().stream()
                .flatMap(api -> api.request().stream())
                .filter(request -> REGISTRY.api(request.apiKey())
                        .flatMap(Api::request)
                        .filter(kafka -> kafka.name().equals(request.name()))
                        .isEmpty())
                .map(CodecEntry::apiKey)
                .collect(Collectors.toUnmodifiableSet());
    }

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

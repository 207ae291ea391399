package dev.wirecord.net.internal.server;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Validates the version ranges that a server is restricted to. */
public final class VersionRestrictions {
    private static final Set<Class<?>> BUILT_IN =
            Set.of(ApiVersionsRequest.class, SaslHandshakeRequest.class, SaslAuthenticateRequest.class);

    private VersionRestrictions() {}

    /**
     * Returns the ranges by API key.
     *
     * @throws IllegalArgumentException if a class is not a known request, or lacks a version in its range
     */
    public static Map<Integer, Versions> resolve(Map<Class<?>, Versions> ranges, CodecRegistry registry) {
        Map<Integer, Versions> byApiKey = new HashMap<>();
        ranges.forEach((request, range) -> {
            MessageCodec<?> codec = requestCodec(request, BUILT_IN.contains(request) ? Catalog.REGISTRY : registry);
            // Produce can be advertised from version 0, as brokers do.
            boolean isFromZero = codec.apiKey() == ApiKeys.PRODUCE && range.lowest() == 0;
            if (!codec.versions().contains(range.highest())
                    || !(isFromZero || codec.versions().contains(range.lowest()))) {
                throw new IllegalArgumentException("versions of " + request.getSimpleName() + " must be within "
                        + codec.versions() + ", but were " + range);
            }
            byApiKey.put(codec.apiKey(), range);
        });
        return Map.copyOf(byApiKey);
    }

    private static MessageCodec<?> requestCodec(Class<?> request, CodecRegistry registry) {
        String error = "versions requires a request record in the server's registry, but got " + request.getName();
        try {
            MessageCodec<?> codec = registry.codec(request);
            if (codec.schema().type() != MessageType.REQUEST) {
                throw new IllegalArgumentException(error);
            }
            return codec;
        } catch (UnknownApiException e) {
            throw new IllegalArgumentException(error, e);
        }
    }
}

package dev.wirecord.net.internal;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecEntry;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.schema.ArrayType;
import dev.wirecord.schema.FieldType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the wire layout of an API with that of Kafka's API with the same key. A user's own records of a Kafka API can
 * have any names and Java types, so only the layout distinguishes them from an unrelated API.
 */
public final class KafkaLayouts {

    private KafkaLayouts() {}

    /** Returns whether a registry has a custom API whose layout differs from that of Kafka's API in the same version. */
    public static boolean isUnrelated(CodecRegistry registry, int apiKey, int version) {
        if (!Catalog.isCustom(registry, apiKey)
                || !sharedVersions(registry, apiKey, Api::request).contains(version)) {
            return false;
        }
        if (!layout(Catalog.REGISTRY.request(apiKey), version).equals(layout(registry.request(apiKey), version))) {
            return true;
        }
        // A response record may omit the last fields, because connections ignore trailing bytes.
        return sharedVersions(registry, apiKey, Api::response).contains(version)
                && !layout(Catalog.REGISTRY.response(apiKey), version)
                        .startsWith(layout(registry.response(apiKey), version));
    }

    /**
     * Returns whether request and response have exactly Kafka's layout in all versions that Kafka has too, and there is
     * such a version. An API that is not {@linkplain #isUnrelated unrelated} may meet neither condition.
     */
    public static boolean hasKafkaLayout(CodecRegistry registry, int apiKey) {
        Versions requests = sharedVersions(registry, apiKey, Api::request);
        Versions responses = sharedVersions(registry, apiKey, Api::response);
        return requests.intersects(responses)
                && areEqual(registry.request(apiKey), Catalog.REGISTRY.request(apiKey), requests)
                && areEqual(registry.response(apiKey), Catalog.REGISTRY.response(apiKey), responses);
    }

    private static boolean areEqual(MessageCodec<?> own, MessageCodec<?> kafka, Versions versions) {
        return IntStream.rangeClosed(versions.lowest(), versions.highest())
                .allMatch(version -> layout(own, version).equals(layout(kafka, version)));
    }

    private static Versions sharedVersions(
            CodecRegistry registry, int apiKey, Function<Api, Optional<CodecEntry>> message) {
        return versions(registry, apiKey, message).intersect(versions(Catalog.REGISTRY, apiKey, message));
    }

    /** Returns the versions of an API's request or response, which are none if the registry lacks that message. */
    public static Versions versions(CodecRegistry registry, int apiKey, Function<Api, Optional<CodecEntry>> message) {
        return registry.api(apiKey).flatMap(message).map(CodecEntry::versions).orElse(Versions.NONE);
    }

    private static String layout(MessageCodec<?> codec, int version) {
        return (codec.flexible().contains(version) ? "flexible " : "classic ")
                + layout(codec.schema().body(), version);
    }

    /** Lists the sizes of the untagged fields. For example, an int32 and an array of strings are {@code 4,[-1,]}. */
    public static String layout(FieldType type, int version) {
        if (type instanceof StructSchema struct) {
            return struct.fields().stream()
                    .filter(field -> field.isPositional(version))
                    .map(field -> layout(field.type(), version))
                    .collect(Collectors.joining());
        }
        if (type instanceof ArrayType array) {
            return "[" + layout(array.element(), version) + "]";
        }
        return (type instanceof ScalarType scalar && scalar.isFixedSize() ? scalar.size() : -1) + ",";
    }
}

package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import java.io.Serializable;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * The previous deserializer of a topic. Data is chosen for it before any decoding, so a corrupt or newer value never
 * reaches it. The name and components of this record are stored data.
 *
 * @param <P> what the previous deserializer returns
 * @param converter converts that to the record; null if it is the record
 * @param topics those that stay in the previous format, and have no record class; null in the streams of earlier releases
 */
record Fallback<P>(
        FallbackFormat format,
        Deserializer<P> deserializer,
        @Nullable Function<? super P, ?> converter,
        @Nullable Set<String> topics)
        implements Serializable {

    // What RFC 8259 allows at the start of a text, and the first byte of a UTF-8 byte order mark.
    private static final String JSON_STARTS = "{[\"-0123456789tfn \t\n\r\u00ef";

    // Magic byte 0 precedes an int32 id, and magic byte 1 a GUID.
    private static final int ID_PREFIX_BYTES = 5;
    private static final int GUID_PREFIX_BYTES = 17;

    Fallback {
        Objects.requireNonNull(format, "format must not be null");
        Objects.requireNonNull(deserializer, "fallback must not be null");
    }

    Fallback(FallbackFormat format, Deserializer<P> deserializer, @Nullable Function<? super P, ?> converter) {
        this(format, deserializer, converter, null);
    }

    Fallback<P> withTopics(Set<String> names) {
        return new Fallback<>(format, deserializer, converter, names.isEmpty() ? null : Set.copyOf(names));
    }

    /** Returns whether a topic stays in the previous format, or is a retry or dead letter topic of one that does. */
    boolean covers(@Nullable String topic, ByTopic<?> mapping) {
        if (topics != null && topic != null) {
            for (String name : mapping.namesOf(topic)) {
                if (topics.contains(name) || mapping.hasEntry(name)) {
                    return topics.contains(name);
                }
            }
        }
        return false;
    }

    /**
     * Checks that no version of the codec starts like the format.
     *
     * @throws IllegalArgumentException if one does
     */
    void requireDistinct(MessageCodec<?> codec) {
        IntStream.rangeClosed(codec.versions().lowest(), codec.versions().highest())
                .filter(version -> startsWith(version >> Byte.SIZE, version & 0xff))
                .findFirst()
                .ifPresent(version -> {
                    throw new IllegalArgumentException("version " + version + " of " + codec.name()
                            + " starts with the same bytes as " + format + " data, so the two cannot be told apart."
                            + " If it was never written, start the record at version 1, as @KafkaEvent does;"
                            + " otherwise use a new topic");
                });
    }

    private boolean startsWith(int first, int second) {
        return switch (format) {
            case JSON -> JSON_STARTS.indexOf(first) >= 0;
            case SCHEMA_REGISTRY -> first == 1 || (first == 0 && second == 0);
        };
    }

    /**
     * Returns whether the data is in the previous format.
     *
     * @throws SerializationException if its header and its first bytes disagree
     */
    boolean accepts(
            MessageCodec<?> codec,
            @Nullable String topic,
            @Nullable Headers headers,
            byte[] array,
            int offset,
            int length) {
        int first = length > 0 ? array[offset] & 0xff : -1;
        int second = length > 1 ? array[offset + 1] & 0xff : -1;
        if (format == FallbackFormat.JSON) {
            return startsWith(first, second);
        }
        boolean startsLikeVersion =
                second >= 0 && ((first == 0 && second > 0) || codec.versions().contains(first << Byte.SIZE | second));
        if (headers == null || headers.lastHeader(ForeignFormats.VALUE_SCHEMA_ID_HEADER) == null) {
            if (startsWith(first, second) && length >= (first == 0 ? ID_PREFIX_BYTES : GUID_PREFIX_BYTES)) {
                return true;
            }
            // Earlier releases ignored Apicurio's headers, so stored Wirecord values may have a copy of one.
            return !startsLikeVersion && ForeignFormats.hasApicurioHeader(headers);
        }
        // With the header, the data has no prefix. But Kafka Streams and dead letter publishers also copy headers.
        if (startsLikeVersion) {
            throw Failures.deserializing(
                    topic,
                    "the record has the header " + ForeignFormats.VALUE_SCHEMA_ID_HEADER
                            + ", but its value starts like version " + (first << Byte.SIZE | second) + " of "
                            + codec.name()
                            + ", so its format is ambiguous. A program that rewrites values must remove that header");
        }
        return true;
    }

    /** Reads data that it {@linkplain #accepts accepts}. The previous deserializer's exceptions are not wrapped. */
    <T> @Nullable T read(Class<T> recordType, @Nullable String topic, @Nullable Headers headers, byte[] data) {
        P previous = deserialize(deserializer, topic, headers, data);
        if (previous == null) {
            return null;
        }
        Object value;
        try {
            value = converter == null ? previous : converter.apply(previous);
        } catch (RuntimeException e) {
            throw Failures.deserializing(topic, e);
        }
        if (!recordType.isInstance(value)) {
            throw Failures.deserializing(
                    topic,
                    "the fallback must return " + recordType.getName() + ", but returned "
                            + (value == null ? "null" : value.getClass().getTypeName())
                            + ". Configure its target type, or pass a converter to withFallback");
        }
        return recordType.cast(value);
    }

    /** Calls a deserializer as a consumer would, which never passes null as the headers. */
    static <P> @Nullable P deserialize(
            Deserializer<P> deserializer, @Nullable String topic, @Nullable Headers headers, byte @Nullable [] data) {
        return headers == null ? deserializer.deserialize(topic, data) : deserializer.deserialize(topic, headers, data);
    }
}

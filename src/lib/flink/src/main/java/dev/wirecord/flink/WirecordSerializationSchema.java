package dev.wirecord.flink;

import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.serde.WirecordSerializer;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/**
 * The format for a sink: writes the same bytes as {@link WirecordSerializer}. Thread-safe.
 *
 * @param <T> the record
 */
public final class WirecordSerializationSchema<T> implements SerializationSchema<T> {

    private static final long serialVersionUID = 1L;

    private final WirecordSerializer<T> serializer;

    private WirecordSerializationSchema(WirecordSerializer<T> serializer) {
        this.serializer = serializer;
    }

    /**
     * Returns a schema for a {@code @KafkaEvent}, as {@link #of(Class, String)} does with the range {@code "1+"}.
     *
     * @throws UnknownApiException if the class has no generated codec
     * @throws IllegalArgumentException if the record is not a {@code @KafkaEvent}
     * @throws UnsupportedVersionException if the event does not have version 1, or that version is a draft
     */
    public static <T> WirecordSerializationSchema<T> of(Class<T> recordType) {
        return new WirecordSerializationSchema<>(WirecordSerializer.of(recordType));
    }

    /**
     * Returns a schema that writes each value in the lowest version of a range that loses nothing.
     *
     * @param versions a range such as {@code "0+"} or {@code "0-1"}, or a single version, as for {@link
     *     WirecordSerializer#of(Class, String)}
     * @throws UnknownApiException if the class has no generated codec
     * @throws IllegalArgumentException if the text is neither a range nor a version
     * @throws UnsupportedVersionException if the codec does not support that range or version
     */
    public static <T> WirecordSerializationSchema<T> of(Class<T> recordType, String versions) {
        return new WirecordSerializationSchema<>(WirecordSerializer.of(recordType, versions));
    }

    /**
     * Returns the version and the body, or null for null, which a Kafka sink writes as a tombstone.
     *
     * @throws SerializationException if the value cannot be written
     */
    @Override
    public byte @Nullable [] serialize(@Nullable T element) {
        return serializer.serialize(null, element);
    }
}

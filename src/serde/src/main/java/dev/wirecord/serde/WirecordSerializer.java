package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Serializes records in one fixed version with {@link MessageCodec#encodeWithVersion}. Thread-safe.
 *
 * @param <T> the record
 */
@SuppressWarnings("exports") // JSpecify is not needed at run time.
public final class WirecordSerializer<T> implements Serializer<T> {

    private final boolean configurable;
    private volatile @Nullable VersionedCodec<T> codec;

    /** Creates a serializer that gets its record class and version from {@link #configure}. */
    public WirecordSerializer() {
        this.configurable = true;
    }

    private WirecordSerializer(VersionedCodec<T> codec) {
        this.configurable = false;
        this.codec = codec;
    }

    /**
     * Returns a serializer that writes the given version.
     *
     * @throws UnknownApiException if the class has no generated codec
     * @throws UnsupportedVersionException if the message does not have that version
     */
    public static <T> WirecordSerializer<T> of(Class<T> recordType, int version) {
        return of(SerdeConfigs.codecOf(recordType), version);
    }

    /**
     * Returns a serializer that writes the given version, without a {@code ServiceLoader} lookup.
     *
     * @throws UnsupportedVersionException if the message does not have that version
     */
    public static <T> WirecordSerializer<T> of(MessageCodec<T> codec, int version) {
        return new WirecordSerializer<>(
                Objects.requireNonNull(codec, "codec must not be null").at(version));
    }

    /**
     * Reads the class and version configs that {@link WirecordSerde} lists. A serializer from {@code of} ignores them.
     *
     * @throws ConfigException if one is missing or invalid
     */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        if (configurable) {
            codec = new SerdeConfigs(configs, isKey).versionedCodec();
        }
    }

    /**
     * Returns the version and the body, or null for null.
     *
     * @throws SerializationException if the value cannot be written
     */
    @Override
    public byte @Nullable [] serialize(@Nullable String topic, @Nullable T data) {
        if (data == null) {
            return null;
        }
        try {
            VersionedCodec<T> versioned = SerdeConfigs.requireConfigured(codec);
            MessageCodec<T> message = versioned.codec();
            // A default serde in Kafka Streams can be given any class.
            return message.encodeWithVersion(message.recordType().cast(data), versioned.version());
        } catch (RuntimeException e) {
            throw Failures.serializing(topic, e);
        }
    }
}

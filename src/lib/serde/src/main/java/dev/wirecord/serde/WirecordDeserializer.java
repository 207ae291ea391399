package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnknownApiException;
import java.io.InvalidObjectException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Deserializer;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes every version of a record with {@link MessageCodec#decodeDetached}. Null stays null, and any
 * failure is a {@link SerializationException}. A result never shares memory with the input. Thread-safe and
 * serializable.
 *
 * @param <T> the record
 */
@SuppressWarnings("exports") // JSpecify is not needed at run time.
public final class WirecordDeserializer<T> implements Deserializer<T>, Serializable {

    private static final long serialVersionUID = 1L;

    private final boolean configurable;
    private transient volatile @Nullable MessageCodec<T> codec;

    /** Creates a deserializer that gets its record class from {@link #configure}. */
    public WirecordDeserializer() {
        this.configurable = true;
    }

    private WirecordDeserializer(@Nullable MessageCodec<T> codec, boolean configurable) {
        this.configurable = configurable;
        this.codec = codec;
    }

    /**
     * Returns a deserializer for a record.
     *
     * @throws UnknownApiException if the class has no generated codec
     */
    public static <T> WirecordDeserializer<T> of(Class<T> recordType) {
        return of(SerdeConfigs.codecOf(recordType));
    }

    /** Returns a deserializer for a codec's record, without a {@code ServiceLoader} lookup. */
    public static <T> WirecordDeserializer<T> of(MessageCodec<T> codec) {
        return new WirecordDeserializer<>(
                Objects.requireNonNull(codec, "codec must not be null"), /* configurable= */ false);
    }

    /**
     * Reads the class config that {@link WirecordSerde} lists. A deserializer from {@code of} ignores it.
     *
     * @throws ConfigException if it is missing or invalid
     */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        if (configurable) {
            codec = new SerdeConfigs(configs, isKey).codec();
        }
    }

    @Override
    public @Nullable T deserialize(@Nullable String topic, byte @Nullable [] data) {
        return deserialize(topic, null, data);
    }

    @Override
    public @Nullable T deserialize(@Nullable String topic, @Nullable Headers headers, byte @Nullable [] data) {
        return data == null ? null : decode(topic, headers, data, 0, data.length);
    }

    @Override
    public @Nullable T deserialize(@Nullable String topic, @Nullable Headers headers, @Nullable ByteBuffer data) {
        if (data == null) {
            return null;
        }
        // The position must not move: the consumer passes the same buffer to RecordDeserializationException.
        if (data.hasArray()) {
            return decode(topic, headers, data.array(), data.arrayOffset() + data.position(), data.remaining());
        }
        byte[] copy = new byte[data.remaining()];
        data.get(data.position(), copy);
        return decode(topic, headers, copy, 0, copy.length);
    }

    private T decode(@Nullable String topic, @Nullable Headers headers, byte[] array, int offset, int length) {
        MessageCodec<T> current = codec;
        try {
            return SerdeConfigs.requireConfigured(current).decodeDetached(array, offset, length);
        } catch (RuntimeException e) {
            byte[] data = Arrays.copyOfRange(array, offset, offset + length);
            throw Failures.deserializing(
                    topic, e, current == null ? Optional.empty() : ForeignFormats.detect(current, headers, data));
        }
    }

    private Object writeReplace() throws NotSerializableException {
        return new Serialized(SerializedCodec.of(codec), configurable);
    }

    private void readObject(ObjectInputStream in) throws InvalidObjectException {
        throw new InvalidObjectException(
                "a WirecordDeserializer must be serialized as WirecordDeserializer.Serialized");
    }

    /** The serialization proxy. Its name and components are stored data. */
    private record Serialized(@Nullable SerializedCodec codec, boolean configurable) implements Serializable {

        private Object readResolve() throws InvalidObjectException {
            return new WirecordDeserializer<>(codec == null ? null : codec.resolve(), configurable);
        }
    }
}

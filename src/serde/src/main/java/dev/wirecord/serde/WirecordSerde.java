package dev.wirecord.serde;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;

/**
 * A {@link WirecordSerializer} and a {@link WirecordDeserializer} for one record. Create it with {@link #of(Class, int)},
 * or name this class in a client's configs together with the configs below. Thread-safe.
 *
 * <p>The version to write has no default. Adding a version to a record therefore changes no bytes: readers can be deployed
 * first, and keys keep their partition.
 *
 * @param <T> the record
 */
public final class WirecordSerde<T> implements Serde<T> {

    /** The config for the record class of keys: a {@code Class} or its name. */
    public static final String KEY_CLASS_CONFIG = "wirecord.key.class";

    /** The config for the version in which keys are written. Deserializers do not need it. */
    public static final String KEY_VERSION_CONFIG = "wirecord.key.version";

    /** The config for the record class of values: a {@code Class} or its name. */
    public static final String VALUE_CLASS_CONFIG = "wirecord.value.class";

    /** The config for the version in which values are written. Deserializers do not need it. */
    public static final String VALUE_VERSION_CONFIG = "wirecord.value.version";

    private final Serializer<T> serializer;
    private final Deserializer<T> deserializer;

    /** Creates a serde that gets its record class and version from {@link #configure}. */
    public WirecordSerde() {
        this(new WirecordSerializer<>(), new WirecordDeserializer<>());
    }

    private WirecordSerde(Serializer<T> serializer, Deserializer<T> deserializer) {
        this.serializer = serializer;
        this.deserializer = deserializer;
    }

    /**
     * Returns a serde that writes the given version and reads all versions.
     *
     * @throws UnknownApiException if the class has no generated codec
     * @throws UnsupportedVersionException if the message does not have that version
     */
    public static <T> WirecordSerde<T> of(Class<T> recordType, int version) {
        return of(SerdeConfigs.codecOf(recordType), version);
    }

    /**
     * Returns a serde as {@link #of(Class, int)} does, without a {@code ServiceLoader} lookup.
     *
     * @throws UnsupportedVersionException if the message does not have that version
     */
    public static <T> WirecordSerde<T> of(MessageCodec<T> codec, int version) {
        return new WirecordSerde<>(WirecordSerializer.of(codec, version), WirecordDeserializer.of(codec));
    }

    /**
     * Reads the class and version configs. A serde from {@code of} ignores them.
     *
     * @throws ConfigException if one is missing or invalid
     */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        serializer.configure(configs, isKey);
        deserializer.configure(configs, isKey);
    }

    @Override
    public Serializer<T> serializer() {
        return serializer;
    }

    @Override
    public Deserializer<T> deserializer() {
        return deserializer;
    }
}

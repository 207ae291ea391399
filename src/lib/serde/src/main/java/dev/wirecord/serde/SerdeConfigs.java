package dev.wirecord.serde;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.logical.Events;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Reads the record class and the versions from a client's configs, for either keys or values. */
final class SerdeConfigs {

    private final Map<String, ?> configs;
    private final String classConfig;
    private final String versionConfig;

    SerdeConfigs(Map<String, ?> configs, boolean isKey) {
        this.configs = configs;
        this.classConfig = isKey ? WirecordSerde.KEY_CLASS_CONFIG : WirecordSerde.VALUE_CLASS_CONFIG;
        this.versionConfig = isKey ? WirecordSerde.KEY_VERSION_CONFIG : WirecordSerde.VALUE_VERSION_CONFIG;
    }

    /** Finds a codec with the record's class loader, because in a plugin no other one may see it. */
    static <T> MessageCodec<T> codecOf(Class<T> recordType) {
        Objects.requireNonNull(recordType, "recordType must not be null");
        return CodecRegistry.load(recordType.getClassLoader()).codec(recordType);
    }

    /** Returns a field that {@code configure} sets. */
    static <C> C requireConfigured(@Nullable C codec) {
        if (codec == null) {
            throw new IllegalStateException(
                    "no record class is configured: create this instance with of(..), or call configure(..) first");
        }
        return codec;
    }

    @SuppressWarnings("unchecked") // Only the user can make a client's type arguments match its configs.
    <T> MessageCodec<T> codec() {
        Object value = required(classConfig, "the class name of a record annotated with @KafkaMessage or @KafkaEvent");
        Class<T> recordType = (Class<T>) ConfigDef.parseType(classConfig, value, ConfigDef.Type.CLASS);
        try {
            return codecOf(recordType);
        } catch (KafkaCodecException e) {
            throw invalid(classConfig, recordType.getName(), e);
        }
    }

    <T> ValueEncoder<T> encoder() {
        MessageCodec<T> codec = codec();
        if (configs.get(versionConfig) == null && Events.isEvent(codec.schema())) {
            try {
                return ValueEncoder.ofEvent(codec, "this config");
            } catch (UnsupportedVersionException e) {
                throw invalid(versionConfig, null, e);
            }
        }
        Object value = required(
                versionConfig,
                "the version range to write, such as " + codec.versions().lowest() + "+, or to a single version; "
                        + codec.name() + " has versions " + codec.versions());
        try {
            return ValueEncoder.of(codec, value.toString());
        } catch (IllegalArgumentException | UnsupportedVersionException e) {
            throw invalid(versionConfig, value, e);
        }
    }

    private Object required(String name, String expected) {
        Object value = configs.get(name);
        if (value == null) {
            throw new ConfigException("Missing required config " + name + ": set it to " + expected);
        }
        return value;
    }

    private static ConfigException invalid(String name, @Nullable Object value, RuntimeException cause) {
        ConfigException error = new ConfigException(name, value, cause.getMessage());
        error.initCause(cause);
        return error;
    }
}

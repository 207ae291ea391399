package dev.wirecord.connect;

import dev.wirecord.json.internal.VisibleText;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys or values between the serde's stored format and Connect data, for sinks and sources. It needs the
 * exported schema file, and none of the application's classes. Thread-safe once configured.
 */
@SuppressWarnings("exports") // JSpecify is not needed at run time.
public final class WirecordConverter implements Converter, Versioned {

    private volatile @Nullable TopicConverters converters;
    private volatile String subject = "value";

    /** Creates a converter that must be configured before use. */
    public WirecordConverter() {}

    @Override
    public ConfigDef config() {
        return ConverterConfig.definition();
    }

    @Override
    public String version() {
        return Objects.requireNonNullElse(WirecordConverter.class.getPackage().getImplementationVersion(), "undefined");
    }

    /**
     * Loads the schemas.
     *
     * @throws org.apache.kafka.common.config.ConfigException if a config or a schema is invalid
     */
    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        subject = isKey ? "key" : "value";
        converters = new TopicConverters(configs);
    }

    /**
     * Serializes a {@code Struct}, or a {@code Map} with or without a schema. Null stays null. Topics that match
     * {@code json.topics} get plain JSON.
     *
     * @throws DataException if the value does not match the message
     */
    @Override
    public byte @Nullable [] fromConnectData(String topic, @Nullable Schema schema, @Nullable Object value) {
        try {
            if (value == null) {
                return null;
            }
            return converters().isJson(topic)
                    ? PlainJson.write(value)
                    : converters().get(topic).serialize(schema, value);
        } catch (RuntimeException e) {
            String hint = DebeziumTypes.isHeartbeat(schema)
                    ? ", which has heartbeats and should match the config " + ConverterConfig.JSON_TOPICS
                    : "";
            throw failure("Failed to serialize the " + subject + " for topic " + topic + hint, e);
        }
    }

    /**
     * Deserializes any version of the message to a {@code Struct} of one schema. Null becomes {@link SchemaAndValue#NULL}.
     *
     * @throws DataException if the bytes are not a valid value of the message
     */
    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] value) {
        try {
            return value == null ? SchemaAndValue.NULL : converters().get(topic).deserialize(value);
        } catch (RuntimeException e) {
            throw failure("Failed to deserialize the " + subject + " from topic " + topic, e);
        }
    }

    private TopicConverters converters() {
        TopicConverters configured = converters;
        if (configured == null) {
            throw new IllegalStateException("configure(..) must be called first");
        }
        return configured;
    }

    private static DataException failure(String context, RuntimeException cause) {
        // The message quotes record data, which must not add lines to the worker's log.
        return new DataException(VisibleText.of(context + ": " + cause.getMessage()), cause);
    }
}

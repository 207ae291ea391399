package dev.wirecord.connect;

import dev.wirecord.json.internal.VisibleText;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys or values between the serde's stored format and Connect data, for sinks and sources. It needs the
 * exported schema file, and none of the application's classes. Thread-safe once configured.
 *
 * <p>A value that passes through a sink and a source is rewritten as by a program with that record. This needs the
 * producer's range in {@code version}, {@code keep.unknown.tags} for unknown tags, and no change by
 * {@code decimal.scale} or {@code time.precision}.
 */
@SuppressWarnings("exports") // JSpecify is not needed at run time.
public final class WirecordConverter implements Converter, Versioned {

    private volatile @Nullable TopicConverters converters;
    private volatile boolean isKey;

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
        this.isKey = isKey;
        converters = new TopicConverters(configs, isKey);
    }

    /**
     * Serializes a {@code Struct}, or a {@code Map} with or without a schema. Null stays null. Topics that match
     * {@code json.topics} get plain JSON.
     *
     * <p>Fields are matched by their JSON name or by the name of their component. A field accepts each Connect type
     * that a sink can get for it, and its JSON forms, except that a string for bytes needs {@code bytes.encoding}.
     * Those include what Jackson writes, as delivered by a source that infers its schema from JSON: a {@code Struct}
     * for a map, or a sealed case without its wrapper.
     * <ul>
     *   <li>In an event by name, a name that matches nothing else may differ from a field's in letter case and
     *       punctuation, as {@code order_id} does from {@code orderId}.
     *   <li>Optional, tagged and versioned fields may be missing or null. Any other missing field is an error, and so
     *       is an unknown one.
     *   <li>A name that differs from exactly one enum constant only in letter case or spaces means that constant. Names
     *       stay as they are in a copy: a {@code Struct} whose schema has a version and the message's name, as a sink's has.
     *   <li>The default in the source's schema replaces a null, unless both sides can hold null.
     *   <li>Debezium's date, time, duration and decimal types are accepted. A timestamp without a zone counts as UTC.
     *       The time types of other connectors are rejected, because their unit is unknown.
     * </ul>
     *
     * <p>In a field with free-form JSON, Connect's {@code Timestamp}, {@code Date} and {@code Time} become ISO 8601
     * strings. A connector's own time types, including Debezium's, keep their number or string there. Bytes are
     * rejected. A string is parsed as JSON text, but one such as {@code 10115} or {@code true}, which could also be
     * ordinary text, is rejected unless it comes from a JSON column of Debezium or from a sink of this converter.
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
                    ? jsonTopicsHint("heartbeats")
                    : DebeziumTypes.isSchemaChange(schema) ? jsonTopicsHint("schema changes") : "";
            throw failure("Failed to serialize the " + subject() + " for topic " + topic + hint, e);
        }
    }

    /**
     * Serializes as {@link #fromConnectData(String, Schema, Object)} does. With {@code type.header}, it also sets the type header
     * of a value.
     *
     * @throws DataException if the value does not match the message
     */
    @Override
    public byte @Nullable [] fromConnectData(
            String topic, @Nullable Headers headers, @Nullable Schema schema, @Nullable Object value) {
        byte[] bytes = fromConnectData(topic, schema, value);
        if (bytes != null && headers != null && !isKey && !converters().isJson(topic)) {
            converters().get(topic).writeTypeHeader(topic, headers);
        }
        return bytes;
    }

    /**
     * Deserializes any version of the message to a {@code Struct} of one schema. Null becomes {@link SchemaAndValue#NULL}.
     *
     * <p>One Connect schema covers all versions, so a sink sees no schema change while old and new producers run
     * together. Tagged and versioned fields are optional in it, and a record that lacks one gets its default. Retired
     * fields keep their columns.
     *
     * <p>An unknown version or value of a closed enum is an error, and so is an unknown sealed case that is not kept.
     * Unknown tagged fields are dropped unless {@code keep.unknown.tags} is set. That logs one warning for each schema,
     * except for the schema of a copy.
     *
     * @throws DataException if the bytes are not a valid value of the message
     */
    @Override
    public SchemaAndValue toConnectData(String topic, byte @Nullable [] value) {
        return toConnectData(topic, null, value);
    }

    /**
     * Deserializes as {@link #toConnectData(String, byte[])} does. With {@code type.header}, it first checks the type header of
     * a value, if the record has one.
     *
     * @throws DataException if the header names another event, or the bytes are not a valid value of the message
     */
    @Override
    public SchemaAndValue toConnectData(String topic, @Nullable Headers headers, byte @Nullable [] value) {
        if (value == null) {
            return SchemaAndValue.NULL;
        }
        try {
            MessageConverter converter = converters().get(topic);
            if (headers != null && !isKey) {
                converter.checkTypeHeader(topic, headers, value);
            }
            return converter.deserialize(topic, value);
        } catch (RuntimeException e) {
            throw failure("Failed to deserialize the " + subject() + " from topic " + topic, e);
        }
    }

    private String subject() {
        return isKey ? "key" : "value";
    }

    private static String jsonTopicsHint(String content) {
        return ", which has " + content + " and should match the config " + ConverterConfig.JSON_TOPICS;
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

package dev.wirecord.json;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.DuplicateCodecException;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.json.internal.JsonMismatchException;
import dev.wirecord.json.internal.JsonReader;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.JsonTexts;
import dev.wirecord.json.internal.JsonWriter;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;

/**
 * Converts a message to and from the JSON format of the {@code *JsonConverter} classes in kafka-clients. The JSON holds
 * wire values, so an {@code Instant} is a number and a {@code Map} is an array of entries. Arrays are limited to
 * 1,000,000 elements in both directions. Immutable and thread-safe.
 *
 * @param <T> the record of the message
 */
public final class WirecordJson<T> {

    private final MessageCodec<T> codec;
    private final MessageSchema schema;
    private final boolean enumNames;

    private WirecordJson(MessageCodec<T> codec, boolean enumNames) {
        this.codec = codec;
        this.schema = codec.schema();
        this.enumNames = enumNames;
    }

    /**
     * Creates a converter for a record, finding its codec with the record's class loader.
     *
     * @throws UnknownApiException if the record has no codec
     * @throws DuplicateCodecException if two codecs of that class loader conflict; use {@link #of(MessageCodec)} then
     */
    public static <T> WirecordJson<T> of(Class<T> type) {
        requireNonNull(type, "type must not be null");
        return of(CodecRegistry.load(type.getClassLoader()).codec(type));
    }

    /** Creates a converter that uses the given codec. */
    public static <T> WirecordJson<T> of(MessageCodec<T> codec) {
        return new WirecordJson<>(requireNonNull(codec, "codec must not be null"), /* enumNames= */ false);
    }

    /**
     * Returns a converter that writes enums, error codes and Kafka's own enumerations by name. {@link #fromJson} always
     * accepts both names and numbers; Kafka's converters accept only numbers.
     */
    public WirecordJson<T> withEnumNames() {
        return new WirecordJson<>(codec, /* enumNames= */ true);
    }

    /**
     * Converts a value to one line of JSON. Unknown tagged fields are omitted, as in Kafka. That includes the unknown case
     * of a sealed interface, which becomes an empty object that {@link #fromJson} rejects.
     *
     * @throws UnsupportedVersionException if the message does not have that version, or the version cannot carry the value
     * @throws WirecordJsonException if the value is invalid or exceeds a limit
     */
    public String toJson(T value, int version) {
        requireNonNull(value, "value must not be null");
        try {
            ByteBuffer body = ByteBuffer.wrap(codec.at(version).encode(value));
            JsonWriter writer = new JsonWriter(schema, version, /* recordsAsSize= */ false, enumNames);
            return JsonTexts.printCompact(writer.write(ValueReader.read(schema, version, body)));
        } catch (InvalidValueException e) {
            throw new WirecordJsonException(
                    String.valueOf(e.getMessage()), e.fieldPath().orElse(""), e.getCause());
        } catch (MalformedMessageException e) {
            throw withoutOffset(e, version);
        }
    }

    /**
     * Parses one JSON object. Every field of the version is required unless it is tagged.
     *
     * @throws UnsupportedVersionException if the message does not have that version
     * @throws WirecordJsonException if the JSON is malformed or does not match the message. An exception from a record's
     *     constructor or an adapter becomes the cause.
     */
    public T fromJson(String json, int version) {
        requireNonNull(json, "json must not be null");
        schema.requireVersion(version);
        byte[] body = ValueWriter.write(schema, version, parse(json, version));
        try {
            return codec.at(version).decode(body);
        } catch (MalformedMessageException e) {
            throw withoutOffset(e, version);
        } catch (RuntimeException e) {
            // Codecs rethrow exceptions from message and struct constructors unchanged.
            throw new WirecordJsonException(context(version) + ": a record constructor threw " + e, "", e);
        }
    }

    private FieldValues parse(String json, int version) {
        try {
            return new JsonReader(schema, version, MissingFields.REFUSED).read(JsonTexts.parse(json));
        } catch (JsonTextException e) {
            throw new WirecordJsonException(context(version), e);
        } catch (JsonMismatchException e) {
            throw new WirecordJsonException(String.valueOf(e.getMessage()), e.path(), null);
        }
    }

    // The offset refers to intermediate bytes that the caller never sees.
    private WirecordJsonException withoutOffset(MalformedMessageException error, int version) {
        String path = error.fieldPath().orElse("");
        String message = context(version) + (path.isEmpty() ? "" : ", " + path) + ": " + error.reason();
        return new WirecordJsonException(message, path, error.getCause());
    }

    private String context(int version) {
        return schema.name() + " v" + version;
    }
}

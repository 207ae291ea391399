package dev.wirecord.json;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.json.internal.BodyDecoder;
import dev.wirecord.json.internal.BodyEncoder;
import dev.wirecord.json.internal.JsonMismatchException;
import dev.wirecord.json.internal.JsonSource;
import dev.wirecord.json.internal.JsonStyle;
import dev.wirecord.json.internal.JsonTextException;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.util.function.Function;

/**
 * Converts stored values to and from JSON by their schema alone, without the record or its codec. A stored value is an
 * int16 version and a body, as the serde and {@link MessageCodec#encodeWithVersion} write it. The JSON is that of
 * {@link WirecordJson}. Immutable and thread-safe.
 */
public final class SchemaJson {

    private final MessageForms forms;
    private final JsonStyle style;

    private SchemaJson(MessageForms forms, JsonStyle style) {
        this.forms = forms;
        this.style = style;
    }

    /** Creates a converter for a message. */
    public static SchemaJson of(MessageSchema schema) {
        requireNonNull(schema, "schema must not be null");
        return new SchemaJson(new MessageForms(schema), JsonStyle.WIRE);
    }

    /** Returns a converter that writes as {@link WirecordJson#withEnumNames} does. */
    public SchemaJson withEnumNames() {
        return style == JsonStyle.WIRE ? new SchemaJson(forms, JsonStyle.ENUM_NAMES) : this;
    }

    /** Returns a converter that writes as {@link WirecordJson#withReadableValues} does. */
    public SchemaJson withReadableValues() {
        return new SchemaJson(forms, JsonStyle.READABLE);
    }

    /**
     * Converts a stored value to one line of JSON. JSON with unknown tagged fields also has the member
     * {@code _version}, unless that would be the lowest version or the schema file lacks the marker for drafts.
     *
     * <p>Retired fields are shown, although {@code fromJson} does not write their values. An invalid time or decimal is
     * shown in its default form.
     *
     * @throws UnsupportedVersionException if the schema does not have the version in the prefix
     * @throws MalformedMessageException if the body is malformed or followed by trailing bytes
     */
    public String toJson(byte[] value) {
        return new BodyDecoder(forms, style).decodeStored(requireNonNull(value, "value must not be null"));
    }

    /**
     * Converts one JSON object to a stored value, with the bytes that the codec would write. It rejects what the codec
     * would reject, except for the checks in constructors and adapters, which a schema does not describe.
     *
     * @throws UnsupportedVersionException if the schema does not have that version
     * @throws WirecordJsonException if the JSON is malformed or does not match the message
     */
    public byte[] fromJson(String json, int version) {
        return encode(json, source -> new BodyEncoder(forms, MissingFields.OPTIONAL).encodeStored(source, version));
    }

    /**
     * Converts as {@link #fromJson(String, int)} does, in the lowest version of the range that loses nothing. The JSON may
     * also omit fields that some version of the message lacks, so that it stays valid when the message gains a field. An
     * open range excludes a draft version unless it starts there. Unknown tagged fields are never written below the
     * version in the member {@code _version}.
     *
     * @throws UnsupportedVersionException if the schema lacks the range's first version, or the last one of a closed range
     * @throws WirecordJsonException if the JSON is malformed or matches no version of the range
     */
    public byte[] fromJson(String json, Versions range) {
        requireNonNull(range, "range must not be null");
        return encode(json, source -> new BodyEncoder(forms, MissingFields.VERSIONED).encodeStored(source, range));
    }

    private byte[] encode(String json, Function<JsonSource, byte[]> encoder) {
        JsonSource source = JsonSource.of(requireNonNull(json, "json must not be null"));
        try {
            return encoder.apply(source);
        } catch (JsonTextException e) {
            throw new WirecordJsonException(forms.schema().name(), e);
        } catch (JsonMismatchException e) {
            throw new WirecordJsonException(e);
        }
    }
}

package dev.wirecord.explorer.json;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.Failure;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.json.internal.JsonWriter;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;

/**
 * Bodies of one message at one version as JSON, as kafka-clients writes it: members in the order of the schema, bytes in
 * base64, uuids as Kafka's tools print them, tagged fields where they do not hold their default, and no unknown tagged
 * fields. Only a field of record batches is not what kafka-clients makes of it, which is nothing: it is there in base64.
 * Immutable.
 */
public final class JsonDecoder {

    private final MessageSchema message;
    private final int version;
    private final JsonWriter writer;

    /**
     * A decoder that keeps the bytes of record batches.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public JsonDecoder(MessageSchema message, int version) {
        this(message, version, RecordsForm.BASE64);
    }

    /**
     * A decoder that writes record batches in that form.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public JsonDecoder(MessageSchema message, int version, RecordsForm records) {
        this(message, version, records, NumbersForm.NUMBER);
    }

    /**
     * A decoder that writes record batches and numbers in those forms.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public JsonDecoder(MessageSchema message, int version, RecordsForm records, NumbersForm numbers) {
        message.requireVersion(version);
        this.message = message;
        this.version = version;
        this.writer = new JsonWriter(message, version, records == RecordsForm.SIZE, numbers == NumbersForm.NAME);
    }

    /**
     * The JSON of a body, which is all that remains in the buffer; the position stays where it is.
     *
     * @throws MalformedMessageException when the bytes are no such body, to the last one
     */
    public ObjectNode decode(ByteBuffer body) {
        MessageTree tree = new Explainer(CodecRegistry.of()).body(message, version, body);
        if (!tree.isSound()) {
            Failure failure = tree.failure();
            throw new MalformedMessageException(failure.kind(), failure.reason(), failure.offset(), failure.remaining())
                    .in(message.name(), version, failure.path().isEmpty() ? null : failure.path());
        }
        return toJson(tree.values().orElseThrow());
    }

    /**
     * The JSON of a body.
     *
     * @throws MalformedMessageException when the bytes are no such body, to the last one
     */
    public ObjectNode decode(byte[] body) {
        return decode(ByteBuffer.wrap(body));
    }

    /** The JSON of values that have been read from a body; fields that they lack are left out. */
    public ObjectNode toJson(FieldValues values) {
        return writer.write(values);
    }
}

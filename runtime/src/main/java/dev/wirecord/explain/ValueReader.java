package dev.wirecord.explain;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.walk.SchemaWalk;
import java.nio.ByteBuffer;

/**
 * Reads the values of messages by their schema alone, without records and generated codecs. An {@link Explainer} finds the
 * same values and much more, such as what is in record batches; this only reads.
 */
public final class ValueReader {

    private ValueReader() {}

    /**
     * The values of a body, which is all that remains in the buffer; the position stays where it is.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     * @throws MalformedMessageException when the bytes are not such a body
     */
    public static FieldValues read(MessageSchema message, int version, ByteBuffer body) {
        return read(message, version, body, ReadLimits.DEFAULT);
    }

    /** Reads a body as {@link #read(MessageSchema, int, ByteBuffer)} does, within other limits than the default ones. */
    public static FieldValues read(MessageSchema message, int version, ByteBuffer body, ReadLimits limits) {
        message.requireVersion(version);
        ByteReader in = ByteReader.of(body, ReadProfile.STRICT, limits);
        ValueCollector values = new ValueCollector();
        try {
            new SchemaWalk(message, version, in, values).run();
            in.requireEnd();
        } catch (MalformedMessageException e) {
            String path = FieldPaths.find(message, version, ByteReader.of(body, ReadProfile.STRICT, limits), e)
                    .map(Failure::path)
                    .orElse(null);
            throw e.in(message.name(), version, path);
        }
        return values.values();
    }
}

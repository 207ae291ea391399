package dev.wirecord.frame;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.io.Input;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MinimumSizes;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The response to a failed call of a custom API. A schema does not say which values mean success, so the failure is outside
 * the body, in a <em>mark</em>: an int16 error code, followed by a message in UTF-8. The manual's page on formats specifies
 * where the mark is.
 *
 * <p>A client that does not know the mark finds the code in the body if the response has a top-level error code. Otherwise
 * the frame is shorter than any success, so that such a client cannot decode it.
 *
 * @param code the error code, which is not 0
 * @param message the server's message, or null
 * @param bodySize the size of the body for clients that do not know the mark; 0 if the frame has none
 */
@SuppressWarnings("exports") // callers do not need JSpecify
public record FailureFrame(short code, @Nullable String message, int bodySize) {

    /** The tag of the mark in the header of a flexible version. */
    public static final int TAG = 0x5743;

    /** Follows a mark that is after the body. */
    private static final byte[] END = {(byte) 0xff, 'W', 'F'};

    /** The code of UNKNOWN_SERVER_ERROR, for a frame that has no room for its own. */
    private static final short UNKNOWN = -1;

    /**
     * Reads the failure in a response frame.
     *
     * @param frame one frame with its size prefix; its position does not change
     * @return empty if the frame is not a failure frame, which includes malformed and truncated ones
     */
    public static Optional<FailureFrame> read(MessageSchema response, int version, ByteBuffer frame) {
        ByteReader in = ByteReader.viewOf(frame, ReadProfile.KAFKA, ReadLimits.DEFAULT);
        return in.remaining() >= Integer.BYTES && in.readInt32() == in.remaining()
                ? read(response, version, in)
                : Optional.empty();
    }

    /** Reads the failure from a reader that starts at the header, and ends with the frame. */
    static Optional<FailureFrame> read(MessageSchema response, int version, ByteReader in) {
        if (KafkaResponses.contains(response) || !response.versions().contains(version)) {
            return Optional.empty();
        }
        try {
            return read(response, version, ResponseHeader.CODEC.read(in, headerVersion(response, version)), in);
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
    }

    private static Optional<FailureFrame> read(
            MessageSchema response, int version, ResponseHeader header, ByteReader body) {
        if (headerVersion(response, version) == 1) {
            return header.taggedFields().get(TAG).flatMap(tag -> inHeader(response, version, tag.data(), body));
        }
        return body.remaining() <= Short.BYTES
                ? inShortBody(response, version, body)
                : afterBody(response, version, body);
    }

    private static Optional<FailureFrame> inHeader(
            MessageSchema response, int version, ByteBuffer mark, ByteReader body) {
        int bodySize = body.remaining();
        // A gateway that does not know the mark can replace the body and keep the header, so the body's code decides.
        Short inBody = TopLevelError.read(response, version, body);
        if (inBody != null) {
            return of(inBody, mark, bodySize);
        }
        short code = codeOf(mark);
        return of(code == 0 ? UNKNOWN : code, mark, bodySize);
    }

    private static Optional<FailureFrame> afterBody(MessageSchema response, int version, ByteReader in) {
        int size = in.remaining();
        if (!endsWithMark(in.copy().skip(size - END.length))) {
            return Optional.empty();
        }
        // The last field of a success can end with the same bytes.
        Short inBody = TopLevelError.read(response, version, in);
        int markSize = in.remaining() - END.length;
        return inBody == null || markSize < Short.BYTES
                ? Optional.empty()
                : of(inBody, in.readByteBuffer(markSize), size - markSize - END.length);
    }

    /** Returns whether a body has the last bytes of a mark, without consuming anything. */
    static boolean mayEndWithMark(Input body) {
        if (body.remaining() < END.length) {
            return false;
        }
        int at = body.take(0) + body.remaining() - END.length;
        return body.getInt8(at + 2) == END[2] && body.getInt8(at + 1) == END[1] && body.getInt8(at) == END[0];
    }

    private static boolean endsWithMark(ByteReader end) {
        return end.readByteBuffer(END.length).equals(ByteBuffer.wrap(END));
    }

    private static Optional<FailureFrame> inShortBody(MessageSchema response, int version, ByteReader body) {
        int size = body.remaining();
        if (size == 1 || size >= MinimumSizes.ofBody(response, version) || TopLevelError.isIn(response, version)) {
            return Optional.empty();
        }
        short code = size == 0 ? UNKNOWN : body.readInt16();
        return code == 0 ? Optional.empty() : Optional.of(new FailureFrame(code, null, 0));
    }

    /** Creates the failure for a code other than NONE. The mark's message applies only if the mark has that code. */
    private static Optional<FailureFrame> of(short code, ByteBuffer mark, int bodySize) {
        if (code == 0) {
            return Optional.empty();
        }
        if (codeOf(mark) != code || mark.remaining() == Short.BYTES) {
            return Optional.of(new FailureFrame(code, null, bodySize));
        }
        byte[] text = new byte[mark.remaining() - Short.BYTES];
        mark.get(mark.position() + Short.BYTES, text);
        return Optional.of(new FailureFrame(code, new String(text, UTF_8), bodySize));
    }

    private static short codeOf(ByteBuffer mark) {
        return mark.remaining() < Short.BYTES ? 0 : mark.slice().getShort();
    }

    /**
     * Writes a failure frame with its size prefix. A server calls {@link
     * dev.wirecord.conversation.ErrorResponses#createFailure} instead, which also creates the body.
     *
     * @param body returns a body with the code. It is called only if the response has a top-level error code
     * @return empty if a success can take no bytes, so that any frame would read as one
     */
    public static Optional<ByteBuffer> write(
            MessageSchema response,
            int version,
            int correlationId,
            short code,
            @Nullable String message,
            Supplier<byte[]> body) {
        int headerVersion = headerVersion(response, version);
        boolean isInHeader = headerVersion == 1;
        // A flexible body has at least the count of its tagged fields, so its schema need not be walked.
        int shortestSuccess = isInHeader ? 1 : MinimumSizes.ofBody(response, version);
        if (shortestSuccess == 0) {
            return Optional.empty();
        }
        byte[] text = message == null ? new byte[0] : message.getBytes(UTF_8);
        byte[] mark = ByteBuffer.allocate(Short.BYTES + text.length)
                .putShort(code)
                .put(text)
                .array();
        TaggedFields tags = isInHeader ? TaggedFields.of(TaggedField.of(TAG, mark)) : TaggedFields.EMPTY;

        ByteWriter out = new ByteWriter();
        out.writeInt32(0);
        ResponseHeader.CODEC.write(out, new ResponseHeader(correlationId, tags), headerVersion);
        if (TopLevelError.isIn(response, version)) {
            out.writeRaw(body.get());
            if (!isInHeader) {
                out.writeRaw(mark);
                out.writeRaw(END);
            }
        } else if (!isInHeader && shortestSuccess > Short.BYTES) {
            out.writeInt16(code);
        }
        out.patchInt32(0, out.position() - Integer.BYTES);
        return Optional.of(ByteBuffer.wrap(out.toByteArray()));
    }

    private static int headerVersion(MessageSchema response, int version) {
        return HeaderVersions.response(response.apiKey(), version, response.flexible());
    }

    /** Returns the error, which is UNKNOWN_SERVER_ERROR for a code that {@link KafkaError} lacks. */
    public KafkaError error() {
        return KafkaError.of(code).orElse(KafkaError.UNKNOWN_SERVER_ERROR);
    }

    /** Returns the exception with which the call fails. */
    public CallFailedException toException(String responseName) {
        return new CallFailedException(responseName, error(), message);
    }
}

package dev.wirecord.rejection;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The state of writing the errors for one request: the request's bytes, the error code and a memory budget. */
public final class ErrorWriter {

    /** Thrown when the errors exceed the budget. */
    public static final class TooLargeException extends RuntimeException {

        private static final long serialVersionUID = 1;

        TooLargeException() {
            super("the error response is too large", null, false, false);
        }
    }

    /**
     * How many bytes the errors may take beyond the size of the request. One byte of a request can need 30 in the response.
     * This is enough for 200,000 partitions in every API of Kafka.
     */
    private static final int MAX_GROWTH = 8 << 20;

    final FrameCursor request;

    private long budget;
    private short code;
    private boolean hasWrittenCode;
    private byte @Nullable [] message;

    private ErrorWriter(FrameCursor request, long budget) {
        this.request = request;
        this.budget = budget;
    }

    /** Creates a writer for a client's request, which must be well-formed. */
    public static ErrorWriter limited(FrameCursor request) {
        return new ErrorWriter(request, (long) request.position() + request.remaining() + MAX_GROWTH);
    }

    /** Creates a writer without a memory budget. */
    public static ErrorWriter unlimited(FrameCursor request) {
        return new ErrorWriter(request, Long.MAX_VALUE);
    }

    /** Sets the text of the error message fields, which otherwise have none. */
    public ErrorWriter withMessage(@Nullable String text) {
        message = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        return this;
    }

    /**
     * Writes a response struct for the request part at a position.
     *
     * @return whether the struct has a field with the error code
     * @throws TooLargeException if the budget is exceeded
     */
    public boolean write(ErrorTemplate template, int position, short errorCode, ByteWriter out) {
        code = errorCode;
        hasWrittenCode = false;
        template.write(this, position, out);
        return hasWrittenCode;
    }

    void writeCode(ByteWriter out) {
        hasWrittenCode = true;
        spend(Short.BYTES);
        out.writeInt16(code);
    }

    /** Writes the error message into a field, and returns false if there is no message. */
    boolean writeMessage(FieldPlan field, ByteWriter out) {
        byte[] text = message;
        if (text == null) {
            return false;
        }
        spend((long) Short.BYTES + text.length);
        field.writeLength(out, text.length);
        out.writeRaw(text);
        return true;
    }

    /** Accounts for bytes of output or of temporary objects, before they are allocated. */
    void spend(long bytes) {
        budget -= bytes;
        if (budget < 0) {
            throw new TooLargeException();
        }
    }
}

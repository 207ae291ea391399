package dev.wirecord.rejection;

import dev.wirecord.io.ByteWriter;
import dev.wirecord.plan.FrameCursor;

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

    /** Accounts for bytes of output or of temporary objects, before they are allocated. */
    void spend(long bytes) {
        budget -= bytes;
        if (budget < 0) {
            throw new TooLargeException();
        }
    }
}

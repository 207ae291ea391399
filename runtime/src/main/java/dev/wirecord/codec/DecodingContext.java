package dev.wirecord.codec;

import dev.wirecord.io.ByteReader;
import org.jspecify.annotations.Nullable;

/** Names the message, the version and any nested record in a suppressed exception, when a constructor throws during decoding. */
final class DecodingContext extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String message;

    // Null until the exception is thrown again.
    private volatile @Nullable String latest;

    private DecodingContext(String message, String text) {
        super(text, null, false, false);
        this.message = message;
    }

    /**
     * Adds the context to {@code error}, and returns it.
     *
     * @param again a reader at the start of the message
     * @param end the offset at which the codec stopped
     */
    static RuntimeException addTo(
            RuntimeException error, MessageCodec<?> codec, int version, ByteReader again, int end) {
        String message = "while decoding " + codec.name() + " v" + version;
        String text = message + FailedConstructor.describe(error, codec, version, again, end);
        // A constructor may throw one cached exception again and again, which must not collect a context for each path.
        for (Throwable each : error.getSuppressed()) {
            if (each instanceof DecodingContext context && message.equals(context.message)) {
                context.latest = text;
                return error;
            }
        }
        error.addSuppressed(new DecodingContext(message, text));
        return error;
    }

    @Override
    public @Nullable String getMessage() {
        String text = latest;
        return text != null ? text : super.getMessage();
    }
}

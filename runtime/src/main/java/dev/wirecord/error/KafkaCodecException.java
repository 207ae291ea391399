package dev.wirecord.error;

/**
 * The superclass of all errors that codecs, frames and the registry throw.
 *
 * <p>An index in a field path is the position on the wire, where sets and maps are sorted. Encoding reports the
 * position in iteration order for a struct in a set, and for an element or key that is null or fails its conversion.
 */
public abstract class KafkaCodecException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception with the text that {@link #getMessage} returns. */
    protected KafkaCodecException(String message) {
        super(message);
    }

    /**
     * Returns the same error with the message and version in which it occurred. Codecs call it, because their readers
     * and writers do not know which message they work on.
     *
     * @param messageName the message's name
     * @param version the message's version
     * @return this exception when it needs no more context
     */
    public KafkaCodecException in(String messageName, int version) {
        return this;
    }

    /**
     * Returns the same error with the message, the version and the field in which it occurred.
     *
     * @param messageName the message's name
     * @param version the message's version
     * @param fieldPath the field, or null when none is known
     * @return this exception when it needs no more context
     */
    public KafkaCodecException in(String messageName, int version, String fieldPath) {
        return in(messageName, version);
    }

    /**
     * Adds message and version to {@code error} if it is one of these errors, and returns any other as it is. The
     * signature has only types of the JDK, so that programs do not load this class before there is an error.
     */
    public static RuntimeException in(RuntimeException error, String messageName, int version) {
        return error instanceof KafkaCodecException known ? known.in(messageName, version) : error;
    }

    /** Copies the stack trace and the cause of {@code original} to {@code copy}, and returns {@code copy}. */
    static <E extends KafkaCodecException> E sameStack(KafkaCodecException original, E copy) {
        copy.setStackTrace(original.getStackTrace());
        if (original.getCause() != null) {
            copy.initCause(original.getCause());
        }
        return copy;
    }
}

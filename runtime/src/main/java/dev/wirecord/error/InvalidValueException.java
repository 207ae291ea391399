package dev.wirecord.error;

import java.util.Optional;

/**
 * Thrown when no version of a message can carry a value: a null, a string that is too long, a number out of range. Also
 * thrown when a record rejects its own default values.
 */
public final class InvalidValueException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final ValueText text;
    private final boolean isNullValue;

    /** Creates an error without a message name and version, which {@link #in} adds. */
    public InvalidValueException(String reason) {
        this(new ValueText(null, null, reason, null), false);
    }

    private InvalidValueException(ValueText text, boolean isNullValue) {
        super(text.toString());
        this.text = text;
        this.isNullValue = isNullValue;
    }

    // Declared to return a type of the JDK: the verifier loads the class of everything that a method throws, so
    // programs would load errors at their start that they never see.

    /** Creates the same error as the constructor, for classes that every program loads. */
    public static RuntimeException of(String reason) {
        return new InvalidValueException(reason);
    }

    /** Creates an error for a null in a field that never allows it, or in the list of such a field. */
    public static RuntimeException nullValue(String field) {
        return new InvalidValueException(new ValueText(field, field, "is null", null), true);
    }

    /** Creates the same error as {@link #nullValue(String)}, followed by {@code advice} on how to fix it. */
    public static RuntimeException nullValue(String field, String advice) {
        return new InvalidValueException(new ValueText(field, field, "is null; " + advice, null), true);
    }

    /**
     * Creates an error for a null in a field that the caller does not know.
     *
     * @param value what is null, such as {@code a string}
     */
    public static RuntimeException unnamedNull(String value) {
        return new InvalidValueException(new ValueText(null, value, "is null", null), true);
    }

    /**
     * Creates an error for a record that rejects its default values. A message needs them if the version that is read,
     * or the builder, has no value for the field.
     *
     * @param record the record that rejected them, unless {@code cause} names one within it
     * @param cause the exception that its constructor threw
     */
    public static RuntimeException refusedDefault(Class<?> record, RuntimeException cause) {
        if (cause instanceof InvalidValueException && cause.getCause() != null) {
            return cause;
        }
        InvalidValueException refused =
                new InvalidValueException(record.getName() + " rejects its default values: " + cause);
        refused.initCause(cause);
        return refused;
    }

    @Override
    public InvalidValueException in(String messageName, int version) {
        return in(messageName, version, null);
    }

    /**
     * Returns the same error with the message, the version and the field in which it occurred.
     *
     * @param fieldPath the field, or null when none is known
     * @return this exception when it has a message already
     */
    @Override
    public InvalidValueException in(String messageName, int version, String fieldPath) {
        return text.isComplete()
                ? this
                : sameStack(this, new InvalidValueException(text.in(messageName, version, fieldPath), isNullValue));
    }

    /**
     * The field that holds the value, written as {@link MalformedMessageException#fieldPath()} is; its name alone until
     * the error has a message. Empty when the error is not about a field, or the field was not found.
     */
    public Optional<String> fieldPath() {
        return Optional.ofNullable(text.fieldPath());
    }

    /** Returns whether the error is about a null in a field or element that never allows one. */
    public boolean isNullValue() {
        return isNullValue;
    }
}

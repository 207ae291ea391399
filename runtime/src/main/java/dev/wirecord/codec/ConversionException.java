package dev.wirecord.codec;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.walk.Fault;
import dev.wirecord.walk.RejectedField;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries a failed conversion from generated code to {@link MessageCodec}, which replaces it with an exception that has
 * the full field path. Conversions run before a struct is written and after it is read, so the position identifies it.
 * Without a field, the exception is about the named struct itself, and without both, about the value at the position.
 */
final class ConversionException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final String struct;
    private final String field;
    private final String element;

    private ConversionException(String struct, String field, String element, Throwable cause) {
        super(struct + "." + field + element + ": " + reason(cause));
        this.struct = struct;
        this.field = field;
        this.element = element;
        initCause(cause);
    }

    /** Creates an exception for a part of a field that is not known yet, such as {@code [3].key}. */
    static RuntimeException inElement(String element, Throwable cause) {
        return new ConversionException("", "", element, unwrap(cause));
    }

    /** Creates an exception for the value that has just been read, or that is about to be written. */
    static RuntimeException atPosition(Throwable cause) {
        return new ConversionException("", "", "", cause);
    }

    /** Rejects a null that is about to be written. It is an element, because codecs check fields before they write. */
    static void requireElement(@Nullable Object value) {
        if (value == null) {
            throw atPosition(nullElement());
        }
    }

    static RuntimeException nullElement() {
        return new NullPointerException("element must not be null; remove or replace it");
    }

    static RuntimeException inField(String struct, String field, Throwable cause) {
        String element = cause instanceof ConversionException inner ? inner.element : "";
        return new ConversionException(struct, field, element, unwrap(cause));
    }

    static Throwable unwrap(Throwable error) {
        return error instanceof ConversionException ? Objects.requireNonNull(error.getCause()) : error;
    }

    static String reason(Throwable cause) {
        return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
    }

    /**
     * Creates the exception for a failed read.
     *
     * @param again a reader at the start of the message
     * @param end the offset at which the codec stopped
     * @param isInDefault whether the codec was creating the default of an absent struct
     */
    RuntimeException whileReading(MessageCodec<?> codec, int version, ByteReader again, int end, boolean isInDefault) {
        Fault fault = RejectedField.find(
                codec.schema(),
                version,
                again,
                new RejectedField.Rejection(
                        struct, field, element, isInDefault, end, reason(unwrap(this)), unwrap(this)));
        return fault.error().in(codec.name(), version, fault.path());
    }

    /** Creates the exception for a failed write. */
    <T> RuntimeException whileWriting(MessageCodec<T> codec, int version, T message) {
        InvalidValueException error = new InvalidValueException(reason(unwrap(this)));
        error.initCause(getCause());
        return error.in(codec.name(), version, pathIn(codec, version, message));
    }

    /** Returns whether this names a field of the message itself, so that its path needs no search. */
    boolean namesFieldOf(MessageCodec<?> codec) {
        return !field.isEmpty() && struct.equals(codec.name());
    }

    private <T> @Nullable String pathIn(MessageCodec<T> codec, int version, T message) {
        if (field.isEmpty()) {
            return struct.isEmpty()
                    ? FieldFinder.findLast(codec, version, message)
                    : FieldFinder.findIn(struct, struct, codec, version, message);
        }
        String own = field + element;
        String path = namesFieldOf(codec) ? own : FieldFinder.findIn(struct, own, codec, version, message);
        return path == null ? own : path;
    }
}

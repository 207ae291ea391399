package dev.wirecord.error;

import java.util.Optional;
import java.util.OptionalInt;

/** Thrown when bytes are not the message they were read as. */
public final class MalformedMessageException extends KafkaCodecException {

    /** The kinds of fault that callers treat differently. */
    public enum Kind {
        /** The bytes end inside a field, or a length or count needs more bytes than are left. */
        TRUNCATED,
        /** Bytes follow the last field of the message. */
        TRAILING_BYTES,
        /** Any other fault, or one whose kind is not known. */
        OTHER
    }

    private static final long serialVersionUID = 1L;

    // Null in the serialized forms of 0.1.2190 and earlier.
    private final Kind kind;

    private final String reason;
    private final int offset;
    private final int remaining;
    private final String messageName;
    private final int version;
    private final String fieldPath;

    /**
     * Creates an error without a message name and version, which {@link #in} adds.
     *
     * @param reason what was expected and what was found
     * @param offset the byte at which reading stopped, counted from the first byte of the reader
     * @param remaining how many bytes were left there
     */
    public MalformedMessageException(String reason, int offset, int remaining) {
        this(Kind.OTHER, reason, offset, remaining);
    }

    /** Creates the same error as {@link #MalformedMessageException(String, int, int)}, with its kind. */
    public MalformedMessageException(Kind kind, String reason, int offset, int remaining) {
        this(kind, reason, offset, remaining, null, -1, null);
    }

    private MalformedMessageException(
            Kind kind, String reason, int offset, int remaining, String messageName, int version, String fieldPath) {
        super((messageName == null ? "" : messageName + " v" + version + ", ")
                + (fieldPath == null ? "" : fieldPath + ", ")
                + "byte " + offset + ": " + reason + " ("
                + remaining + (remaining == 1 ? " byte" : " bytes") + " left)");
        this.kind = kind;
        this.reason = reason;
        this.offset = offset;
        this.remaining = remaining;
        this.messageName = messageName;
        this.version = version;
        this.fieldPath = fieldPath;
    }

    @Override
    public MalformedMessageException in(String name, int messageVersion) {
        return in(name, messageVersion, fieldPath);
    }

    /**
     * Returns the same error with the message, the version and the field in which it occurred.
     *
     * @param name the message's name
     * @param messageVersion the message's version
     * @param path the field, or null when none is known
     * @return this exception when it has a message already
     */
    @Override
    public MalformedMessageException in(String name, int messageVersion, String path) {
        return messageName != null
                ? this
                : sameStack(
                        this,
                        new MalformedMessageException(kind, reason, offset, remaining, name, messageVersion, path));
    }

    /** Whether {@code first} can have come before this error: it is about the same bytes, and not at a later offset. */
    public boolean follows(MalformedMessageException first) {
        int behind = offset - first.offset;
        return behind >= 0 && behind == first.remaining - remaining;
    }

    /**
     * Returns a copy of this error with a more precise reason and offset.
     *
     * @param exactly what was expected and what was found
     * @param at the byte at which reading stopped
     * @param left how many bytes were left there
     */
    public MalformedMessageException at(String exactly, int at, int left) {
        return sameStack(this, new MalformedMessageException(kind, exactly, at, left, messageName, version, fieldPath));
    }

    /** Returns a copy of this error with the kind, reason and offset of a more precise one. */
    public MalformedMessageException at(MalformedMessageException exact) {
        return sameStack(
                this,
                new MalformedMessageException(
                        exact.kind, exact.reason, exact.offset, exact.remaining, messageName, version, fieldPath));
    }

    /** Returns the kind of fault, which does not depend on the wording of {@link #reason}. */
    public Kind kind() {
        return kind == null ? Kind.OTHER : kind;
    }

    /** What was expected and what was found. */
    public String reason() {
        return reason;
    }

    /** The byte at which reading stopped, counted from the first byte of the message or frame that was passed in. */
    public int offset() {
        return offset;
    }

    /** How many bytes were left at {@link #offset}. */
    public int remaining() {
        return remaining;
    }

    /** The name of the message or header that was being read; empty when the error came before it. */
    public Optional<String> messageName() {
        return Optional.ofNullable(messageName);
    }

    /**
     * The field that was being read, as in {@code topics[3].partitions[0].replicaNodes}: the names of Kafka's schemas
     * with their first letter in lower case, and indexes of elements. {@code taggedFields} is a struct's tag section,
     * and {@code taggedFields[7]} the field with the unknown tag 7. The path ends at an optional, decimal or time,
     * without the fields that encode it. Empty when the error is not about a field, as with bytes after the message.
     */
    public Optional<String> fieldPath() {
        return Optional.ofNullable(fieldPath);
    }

    /** The version that was being read; empty when there is no {@link #messageName}. */
    public OptionalInt version() {
        return messageName == null ? OptionalInt.empty() : OptionalInt.of(version);
    }
}

package dev.wirecord.entity;

import dev.wirecord.error.KafkaCodecException;

/** Thrown when the entities of a well-formed message cannot be listed, renamed or dropped safely. */
public final class UnsupportedEntityException extends KafkaCodecException {

    private static final long serialVersionUID = 1L;

    private final boolean hasContext;

    /** Creates an exception to which {@link Entities} adds the message, the version and the field. */
    public UnsupportedEntityException(String reason) {
        this(reason, false);
    }

    private UnsupportedEntityException(String message, boolean hasContext) {
        super(message);
        this.hasContext = hasContext;
    }

    @Override
    public UnsupportedEntityException in(String messageName, int version, String fieldPath) {
        if (hasContext) {
            return this;
        }
        String field = fieldPath == null ? "" : ", " + fieldPath;
        UnsupportedEntityException located =
                new UnsupportedEntityException(messageName + " v" + version + field + ": " + getMessage(), true);
        located.setStackTrace(getStackTrace());
        return located;
    }
}

package dev.wirecord.testing;

/** Signals that a constructor, a conversion or the version does not accept a value, which is not a codec fault. */
final class RejectedValueException extends Exception {

    private static final long serialVersionUID = 1;

    RejectedValueException(Throwable cause) {
        super(null, cause, false, false);
    }
}

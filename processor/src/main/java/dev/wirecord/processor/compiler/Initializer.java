package dev.wirecord.processor.compiler;

import java.util.Optional;

/**
 * What the declaration of a field assigns to it.
 *
 * @param isZero whether the field is known to start as null, zero or false
 * @param constant any other value that is known, in the syntax of {@code defaultValue}
 */
public record Initializer(boolean isZero, Optional<String> constant) {

    /** No initializer, or one that changes nothing. */
    public static final Initializer NONE = new Initializer(true, Optional.empty());

    /** An expression that is not a constant, or a field whose source is not available. */
    public static final Initializer UNKNOWN = new Initializer(false, Optional.empty());
}

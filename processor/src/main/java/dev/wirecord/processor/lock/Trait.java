package dev.wirecord.processor.lock;

import java.util.Locale;

/** The {@link JavaFacts} of lock formats 3 and 4, which describe a field's latest declaration, in the order in which they are printed. */
enum Trait {
    /** A field of a response is {@code ignorable}. */
    IGNORABLE,
    /** An enum is an {@code OpenEnum}. */
    OPEN,
    /** The type no longer has the locked meaning. For a strict kind, {@link JavaFacts#kind} says that. */
    PLAIN,
    /** A field of an event by name is never null in Java. */
    REQUIRED,
    /** A field of an event by name is no longer declared, but stored values may have it. */
    REMOVED;

    String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }
}

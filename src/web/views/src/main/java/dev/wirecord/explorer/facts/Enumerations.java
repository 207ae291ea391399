package dev.wirecord.explorer.facts;

import dev.wirecord.schema.FieldSchema;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** The enumerations used in Kafka's messages. */
public final class Enumerations {

    // Kafka's tables are copied once, because explanations look them up for every number.
    private static final IdentityHashMap<dev.wirecord.json.internal.Enumeration, Enumeration> COPIES =
            new IdentityHashMap<>();

    private static final Enumeration ERRORS = cache(dev.wirecord.json.internal.Enumerations.errors());

    private static final List<Enumeration> ALL = dev.wirecord.json.internal.Enumerations.all().stream()
            .map(Enumerations::cache)
            .toList();

    private Enumerations() {}

    /** The error codes. */
    static Enumeration errors() {
        return ERRORS;
    }

    /** All but the error codes. */
    public static List<Enumeration> all() {
        return ALL;
    }

    /**
     * What the numbers in a field are; empty when they are just numbers.
     *
     * @param message the name of the message that the field is in, however deep
     */
    public static Optional<Enumeration> of(String message, FieldSchema field) {
        return dev.wirecord.json.internal.Enumerations.of(message, field)
                .map(table -> COPIES.containsKey(table) ? COPIES.get(table) : copy(table));
    }

    private static Enumeration cache(dev.wirecord.json.internal.Enumeration table) {
        return COPIES.computeIfAbsent(table, Enumerations::copy);
    }

    private static Enumeration copy(dev.wirecord.json.internal.Enumeration table) {
        return new Enumeration(table.name(), table.isBits(), table.names(), table.fields());
    }
}

package dev.wirecord.properties;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.properties.JavaType.Struct;
import java.util.Locale;
import java.util.Set;

/**
 * One release of a message, compiled and loaded separately from the others.
 *
 * @param number 0 for the first release
 * @param declaredNames the names in this generation and in all earlier ones, in lower case
 */
record Generation(
        int number,
        Declaration declaration,
        MessageCodec<Object> codec,
        JavaObjects objects,
        Meanings meanings,
        Set<String> declaredNames) {

    boolean hasEverDeclared(String name) {
        return declaredNames.contains(name.toLowerCase(Locale.ROOT));
    }

    boolean hasRetired(String name) {
        return declaration.types().stream()
                .anyMatch(type -> type instanceof Struct struct
                        && struct.retired().stream()
                                .anyMatch(field -> field.name().equalsIgnoreCase(name)));
    }

    Meaning meaningOf(Object message) {
        return meanings.of(declaration.body(), message);
    }

    @Override
    public String toString() {
        return "generation " + number;
    }
}

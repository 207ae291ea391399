package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.List;

/**
 * A message and the types in it. {@link RandomDeclarations} generates one, {@link DeclarationSource} prints it, and
 * {@link DeclarationValues} creates its values.
 *
 * @param apiKey the API key of a request, or -1 for a message of type {@code DATA}
 */
record Declaration(Struct body, int apiKey, Versions versions, Versions flexible) {

    /** Returns each declared type once, starting with the message. */
    List<Declared> types() {
        return body.walk()
                .filter(Declared.class::isInstance)
                .map(Declared.class::cast)
                .distinct()
                .toList();
    }
}

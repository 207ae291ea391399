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
 * @param isEvent whether it is written with {@code @KafkaEvent}. The fields still have all of their attributes, and
 *     {@link FieldSource} omits those that an event implies.
 * @param isDraft whether the highest version is a draft
 */
record Declaration(Struct body, int apiKey, Versions versions, Versions flexible, boolean isEvent, boolean isDraft) {

    /** Returns each declared type once, starting with the message. */
    List<Declared> types() {
        return body.walk()
                .filter(Declared.class::isInstance)
                .map(Declared.class::cast)
                .distinct()
                .toList();
    }

    /** Returns a copy in which every use of the type with the given name is {@code replacement}. */
    Declaration replace(ClassName name, Declared replacement) {
        JavaType changed = body.map(
                type -> type instanceof Declared declared && declared.name().equals(name) ? replacement : type);
        return new Declaration((Struct) changed, apiKey, versions, flexible, isEvent, isDraft);
    }

    /** Returns a copy with a new definition of one type. */
    Declaration with(Declared type) {
        return replace(type.name(), type);
    }

    Declaration withVersions(Versions newVersions, Versions newFlexible) {
        return new Declaration(body, apiKey, newVersions, newFlexible, isEvent, isDraft);
    }

    /** Returns the same message, written with the other annotation. */
    Declaration withOtherAnnotation() {
        return new Declaration(body, apiKey, versions, flexible, !isEvent, isDraft);
    }

    Declaration withDraft(boolean newIsDraft) {
        return new Declaration(body, apiKey, versions, flexible, isEvent, newIsDraft);
    }

    /** Returns the highest version that is not a draft. */
    int highestStable() {
        return versions.highest() - (isDraft ? 1 : 0);
    }
}

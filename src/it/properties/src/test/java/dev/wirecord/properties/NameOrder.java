package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Struct;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a declaration into the records that the manual calls equivalent to its classes. */
final class NameOrder {

    private static final Comparator<Field> BY_NAME = Comparator.comparing(NameOrder::schemaName);

    private NameOrder() {}

    static Declaration of(Declaration declaration) {
        Struct body = (Struct) declaration.body().map(type -> type instanceof Struct struct ? sorted(struct) : type);
        return new Declaration(
                body,
                declaration.apiKey(),
                declaration.versions(),
                declaration.flexible(),
                declaration.isEvent(),
                declaration.isDraft());
    }

    private static Struct sorted(Struct struct) {
        List<Field> fields =
                struct.fields().stream().map(NameOrder::named).sorted(BY_NAME).toList();
        List<Field> retired =
                struct.retired().stream().map(NameOrder::named).sorted(BY_NAME).toList();
        return struct.withFields(fields)
                .withRetired(retired.stream()
                        .map(field -> field.isAlwaysTagged()
                                ? field
                                : field.with(copy -> copy.after = Optional.of(predecessor(field, fields, retired))))
                        .toList());
    }

    private static String predecessor(Field field, List<Field> fields, List<Field> retired) {
        return Stream.concat(fields.stream(), retired.stream())
                .filter(other -> !other.isAlwaysTagged() && BY_NAME.compare(other, field) < 0)
                .max(BY_NAME)
                .map(Field::component)
                .orElse("");
    }

    /** Gives a field a {@code name} unless it is plain ASCII, so that this class needs no rules for other names. */
    private static Field named(Field field) {
        return !field.schemaName().isEmpty() || field.component().matches("[a-z][A-Za-z0-9]*")
                ? field
                : field.with(copy -> copy.schemaName =
                        "Named" + Integer.toHexString(field.component().hashCode()));
    }

    private static String schemaName(Field field) {
        return field.schemaName().isEmpty() ? ClassSource.capitalized(field.component()) : field.schemaName();
    }
}

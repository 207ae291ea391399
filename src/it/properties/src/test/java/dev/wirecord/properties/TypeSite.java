package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.EnumType;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * The type of a field, or a type argument in it, that an {@link Edit} can change.
 *
 * @param fieldType returns the type of the field for a replacement of {@code type}
 */
record TypeSite(FieldSite owner, JavaType type, UnaryOperator<JavaType> fieldType) {

    Declaration declaration() {
        return owner.owner().declaration();
    }

    Random random() {
        return owner.owner().random();
    }

    NumberedNames names() {
        return owner.owner().names();
    }

    /** Returns whether the type is that of the field, and not a type argument. */
    boolean isFieldType() {
        return type.equals(owner.field().type());
    }

    /** Replaces the type, and keeps the plain values of {@code defaultValue} and {@code absent} if the new type has them. */
    Optional<Declaration> with(JavaType replacement) {
        Field field = owner.field();
        Field changed = field.with(copy -> copy.type = fieldType.apply(replacement));
        JavaType from = field.presentType().unwrapped();
        JavaType to = changed.presentType().unwrapped();
        Optional<Object> defaultValue = field.defaultValue()
                .flatMap(value -> value == Field.Default.NULL ? Optional.of(value) : convert(value, from, to));
        // The absent value of an enum is a code, not a constant.
        Optional<Object> absent = field.absent()
                .flatMap(value -> convert(
                        value, from instanceof EnumType ? Scalar.INT : from, to instanceof EnumType ? Scalar.INT : to));
        if (defaultValue.isPresent() != field.defaultValue().isPresent()
                || absent.isPresent() != field.absent().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(owner.with(copy -> {
            copy.type = changed.type();
            copy.defaultValue = field.isNullByDefault() && !changed.isNullByDefault()
                    ? Optional.of(Field.Default.NULL)
                    : defaultValue;
            copy.absent = absent;
        }));
    }

    private static Optional<Object> convert(Object literal, JavaType from, JavaType to) {
        if (!(TypeRules.hasLiterals(to) || to instanceof EnumType)) {
            return Optional.empty();
        }
        return Leaves.fromPlain(to, Leaves.plain(Leaves.of(from, literal))).map(Leaves::literal);
    }
}

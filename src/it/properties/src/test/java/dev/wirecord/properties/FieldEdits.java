package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The {@link Edit}s of one field and its attributes. An edit returns empty where it does not apply. */
final class FieldEdits {

    private FieldEdits() {}

    static Optional<Declaration> end(FieldSite site) {
        int last = site.owner().newVersion() - 1;
        return change(
                        site,
                        site.field().tag() < 0
                                && site.field().versions().isOpen()
                                && site.versions().contains(last),
                        copy -> {
                            copy.versions = Versions.range(copy.versions.lowest(), last);
                            copy.ignorable = site.owner().random().nextBoolean();
                        })
                .map(MessageEdits::addVersion);
    }

    static Optional<Declaration> endInReleasedVersion(FieldSite site) {
        Versions versions = site.versions();
        return change(
                site,
                site.field().tag() < 0
                        && versions.lowest() < versions.highest()
                        && site.field().nullable().isNone(),
                copy -> copy.versions = Versions.range(copy.versions.lowest(), versions.highest() - 1));
    }

    static Optional<Declaration> delete(FieldSite site) {
        return Optional.of(site.owner().with(site.structWithoutField()));
    }

    /** Gives the field another name. The compiler cannot tell that from a replacement, so it accepts that only in a draft. */
    static Optional<Declaration> replace(FieldSite site) {
        Field renamed = renamed(site.field(), site.owner().names());
        return change(site, true, copy -> {
            copy.component = renamed.component();
            copy.schemaName = renamed.schemaName();
        });
    }

    static Field renamed(Field field, NumberedNames names) {
        return field.with(copy -> {
            copy.component = names.newMember();
            copy.schemaName = "";
        });
    }

    static Optional<Declaration> renameComponentOnly(FieldSite site) {
        String name = site.field().name();
        return change(site, true, copy -> {
            copy.schemaName = "N" + name.substring(1);
            copy.component = site.owner().names().newMember();
        });
    }

    static Optional<Declaration> retireTag(FieldSite site) {
        return Optional.of(retire(site, site.field()))
                .filter(edited -> site.field().isAlwaysTagged());
    }

    static Optional<Declaration> retireUntagged(FieldSite site) {
        String after = site.owner().struct().inWireOrder().stream()
                .takeWhile(field -> !field.equals(site.field()))
                .filter(field -> !field.isAlwaysTagged())
                .map(Field::component)
                .reduce("", (earlier, later) -> later);
        return Optional.of(retire(site, site.field().with(copy -> copy.after = Optional.of(after))))
                .filter(edited -> !site.field().isAlwaysTagged());
    }

    private static Declaration retire(FieldSite site, Field field) {
        Struct struct = site.structWithoutField();
        List<Field> retired =
                Stream.concat(struct.retired().stream(), Stream.of(field)).toList();
        return site.owner().with(struct.withRetired(retired));
    }

    static Optional<Declaration> tagInNewVersion(FieldSite site) {
        StructSite owner = site.owner();
        Field field = site.field();
        boolean applies = field.tag() < 0
                && field.versions().isOpen()
                && field.type() != Scalar.RECORDS
                && !owner.declaration().flexible().isNone();
        return change(site, applies, copy -> {
                    copy.tag = owner.nextTag();
                    copy.tagged = Versions.from(owner.newVersion());
                })
                .map(MessageEdits::addVersion);
    }

    static Optional<Declaration> toggleIgnorable(FieldSite site) {
        return change(site, !site.field().versions().equals(Versions.ALL), copy -> copy.ignorable = !copy.ignorable);
    }

    static Optional<Declaration> changeDefault(FieldSite site) {
        JavaType leaf = site.field().type().unwrapped();
        Random random = site.owner().random();
        Object value = leaf instanceof EnumType enumType
                ? pick(random, enumType.constants())
                : TypeRules.hasLiterals(leaf) ? ((Scalar) leaf).next(random) : Field.Default.NULL;
        return change(site, true, copy -> copy.defaultValue = Optional.of(value));
    }

    static Optional<Declaration> toggleNullable(FieldSite site) {
        return change(site, true, copy -> copy.nullable = copy.nullable.isNone() ? Versions.ALL : Versions.NONE);
    }

    static Optional<Declaration> allowNullInNewVersion(FieldSite site) {
        return change(
                        site,
                        site.field().nullable().isNone()
                                && site.field().versions().isOpen(),
                        copy -> copy.nullable = Versions.from(site.owner().newVersion()))
                .map(MessageEdits::addVersion);
    }

    static Optional<Declaration> nullableToOptional(FieldSite site) {
        Field field = site.field();
        return change(site, field.nullable().contains(field.versions()), copy -> {
            copy.type = optional(copy.type);
            copy.nullable = Versions.NONE;
            copy.defaultValue = Optional.empty();
        });
    }

    static Optional<Declaration> optionalToNullable(FieldSite site) {
        return change(site, TypeRules.isOptional(site.field().type()), copy -> {
            JavaType present = site.field().presentType();
            copy.type = TypeRules.isPrimitive(present) ? new Boxed((Scalar) present) : present;
            copy.nullable = Versions.ALL;
            copy.defaultValue = Optional.of(Field.Default.NULL);
        });
    }

    /** Turns a field into an optional that is empty where the field had its default. */
    static Optional<Declaration> reserveDefault(FieldSite site) {
        Field field = site.field();
        if (field.canBeAbsent() || !(field.type().unwrapped() instanceof Scalar scalar)) {
            return Optional.empty();
        }
        return change(site, true, copy -> {
            copy.type = optional(copy.type);
            copy.absent = Optional.of(copy.defaultValue.orElse(scalar.defaultValue));
            copy.defaultValue = Optional.empty();
        });
    }

    /** Reverts {@link #reserveDefault} for a plain number. */
    static Optional<Declaration> releaseAbsent(FieldSite site) {
        boolean isPlain = Leaves.isPlain(site.field().presentType().unwrapped());
        return change(site, isPlain && hasScalarAbsent(site.field()), copy -> {
            copy.type = site.field().presentType();
            copy.nullable = Versions.NONE;
            copy.defaultValue = copy.absent;
            copy.absent = Optional.empty();
        });
    }

    static Optional<Declaration> changeAbsent(FieldSite site) {
        JavaType leaf = site.field().presentType().unwrapped();
        return change(
                site,
                hasScalarAbsent(site.field()),
                copy -> copy.absent =
                        Optional.of(((Scalar) leaf).next(site.owner().random())));
    }

    private static boolean hasScalarAbsent(Field field) {
        return field.absent().isPresent() && field.presentType().unwrapped() instanceof Scalar;
    }

    private static JavaType optional(JavaType type) {
        JavaType element = type instanceof Boxed box ? box.primitive() : type;
        return new Container(
                TypeRules.isElement(Kind.PRIMITIVE_OPTIONAL, type) ? Kind.PRIMITIVE_OPTIONAL : Kind.OPTIONAL, element);
    }

    private static Optional<Declaration> change(FieldSite site, boolean applies, Consumer<Field.Copy> change) {
        return applies ? Optional.of(site.with(change)) : Optional.empty();
    }
}

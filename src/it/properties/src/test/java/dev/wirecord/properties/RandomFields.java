package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/** Generates the fields of one record, with attributes that are valid for their types. */
final class RandomFields {

    private final Random random;
    private final Names names;
    private final RandomTypes.Site site;
    private final Versions flexible;
    private final boolean isEvent;
    private final List<Field> fields = new ArrayList<>();
    private final Set<String> components = new HashSet<>();
    private final Set<String> schemaNames = new HashSet<>();
    private int nextTag;

    RandomFields(Random random, Names names, RandomTypes.Site site, Versions flexible, boolean isEvent) {
        this.random = random;
        this.names = names;
        this.site = site;
        this.flexible = flexible;
        this.isEvent = isEvent;
    }

    List<Field> all() {
        return List.copyOf(fields);
    }

    /** Adds and returns a field. {@code types} returns a type that is valid in the given message versions. */
    Field add(Function<Versions, JavaType> types) {
        boolean wantsTag = !flexible.isNone() && oneIn(4);
        Versions versions = versions(wantsTag);
        Field field = unnamed(types.apply(versions.intersect(site.versions())), versions, wantsTag);
        if (!field.hasDefault() && (wantsTag || !versions.equals(Versions.ALL))) {
            return add(types);
        }
        boolean isTagged = wantsTag && field.type() != Scalar.RECORDS;
        return addNamed(field.with(copy -> {
            if (isTagged) {
                copy.tag = nextTag++;
                copy.tagged = laterPart(versions).intersect(flexible);
            }
            copy.ignorable = oneIn(3);
            copy.mapKey = site.depth() > 0 && !isTagged && TypeRules.isMapKey(copy.type) && oneIn(2);
        }));
    }

    /** Gives some of the fields an unsigned {@code type}, their own {@code flexible}, or a {@code nullable} that ends early. */
    void varyEncodings() {
        fields.replaceAll(field -> field.with(copy -> {
            if (TypeRules.unsignedType(field.type()).isPresent() && oneIn(2)) {
                JavaType leaf = field.presentType().unwrapped();
                copy.isUnsigned = true;
                copy.defaultValue = field.defaultValue()
                        .map(value -> value != Field.Default.NULL && leaf instanceof Scalar scalar
                                ? scalar.nextUnsigned(random)
                                : value);
                copy.absent = field.absent()
                        .map(value -> leaf instanceof Scalar scalar ? scalar.nextUnsigned(random) : 0xffff);
            }
            if (TypeRules.hasOwnLength(field.type()) && field.tag() < 0 && oneIn(2)) {
                copy.flexible = Optional.of(oneIn(2) ? Versions.NONE : flexible.intersect(Versions.from(version())));
            } else if (oneIn(10)) {
                copy.flexible = Optional.of(flexible);
            }
            Versions nullable = field.nullable().intersect(field.versions()).intersect(site.versions());
            if (!nullable.isNone() && field.tag() < 0 && !field.isNullByDefault() && oneIn(2)) {
                copy.nullable = Versions.range(nullable.lowest(), nullable.lowest());
            }
        }));
    }

    /** Adds a field that is in all versions and has no attributes of its own. */
    void addPlain(JavaType type) {
        addNamed(Field.of("", type));
    }

    /** Returns a field without a name or a tag, but with a random nullability, default and absent value. */
    Field unnamed(JavaType type, Versions versions, boolean isTagged) {
        return Field.of("", type).with(copy -> {
            copy.versions = versions;
            boolean isImplied = isEvent && TypeRules.isNullableInEvent(type) && !oneIn(3);
            copy.nullable = isImplied ? Versions.ALL : nullable(type, versions, isTagged);
            copy.defaultValue =
                    isImplied ? Optional.of(Field.Default.NULL) : defaultValue(type, copy.nullable.contains(versions));
            copy.absent = absent(type, copy.nullable);
        });
    }

    private Field addNamed(Field unnamed) {
        Field field = unnamed.with(copy -> {
            copy.component = names.newMember(components);
            copy.schemaName = schemaName(copy.component);
        });
        fields.add(field);
        return field;
    }

    private Versions versions(boolean isOpen) {
        int first = version();
        return switch (random.nextInt(isOpen ? 3 : 4)) {
            case 0, 1 -> Versions.ALL;
            case 2 -> Versions.from(first);
            default -> Versions.range(first, Math.max(first, version()));
        };
    }

    /** Returns an open range that starts within {@code versions}. */
    private Versions laterPart(Versions versions) {
        return Versions.from(Math.min(Math.max(versions.lowest(), version()), versions.highest()));
    }

    private int version() {
        return random.nextInt(site.versions().lowest(), site.versions().highest() + 1);
    }

    private Versions nullable(JavaType type, Versions versions, boolean isTagged) {
        if (type == Scalar.RECORDS) {
            // Its default is null, and a value that holds defaults must be encodable.
            return Versions.ALL;
        }
        if (TypeRules.isNullableAsOptional(type)) {
            return oneIn(3) ? Scalar.pick(random, List.of(Versions.ALL, versions)) : Versions.NONE;
        }
        if (TypeRules.isOptional(type) || TypeRules.isFixedSize(type) || !oneIn(3)) {
            return Versions.NONE;
        }
        return isTagged || oneIn(2) ? Versions.ALL : laterPart(versions);
    }

    private Optional<Object> defaultValue(JavaType type, boolean isAlwaysNullable) {
        if (isAlwaysNullable && oneIn(2)) {
            return Optional.of(Field.Default.NULL);
        }
        if (isAlwaysNullable && TypeRules.isNullableAsOptional(type)) {
            return Optional.empty();
        }
        if (type.unwrapped() instanceof EnumType enumType && oneIn(2)) {
            return Optional.of(Scalar.pick(random, enumType.constants()));
        }
        return type.unwrapped() instanceof Scalar scalar && TypeRules.hasLiterals(scalar) && oneIn(2)
                ? Optional.of(scalar.next(random))
                : Optional.empty();
    }

    private Optional<Object> absent(JavaType type, Versions nullable) {
        JavaType present = TypeRules.isOptional(type) ? type.parts().get(0) : type;
        if ((nullable.isNone() && !TypeRules.isOptional(type)) || !TypeRules.isFixedSize(present) || oneIn(2)) {
            return Optional.empty();
        }
        return Optional.of(present.unwrapped() instanceof Scalar scalar ? scalar.next(random) : -7);
    }

    /** Returns a name if the component's own is not valid in a schema, or is taken. */
    private String schemaName(String component) {
        boolean isValid = component.matches("[A-Za-z][A-Za-z0-9]*|[a-z]+(_[a-z]+)+")
                && schemaNames.add(component.replace("_", "").toLowerCase(Locale.ROOT));
        return isValid ? "" : "Renamed" + fields.size();
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }
}

package dev.wirecord.properties;

import static dev.wirecord.properties.Scalar.pick;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Creates random values that one version of a declaration can encode, without any generated code. Two instances with
 * the same seed create the same values, except for their {@link Extra}s.
 */
final class DeclarationValues {

    /** Content that does not survive every round trip. */
    enum Extra {
        /** Values of ignorable fields that the version lacks. */
        IGNORABLE_VALUES,
        /** Unknown tagged fields, which JSON drops. */
        UNKNOWN_TAGS
    }

    /** What a program puts into an {@code OpenEnum} on purpose, although no generation has such a constant. */
    static final String UNKNOWN_NAME = "NOT_A_CONSTANT";

    static final int UNKNOWN_CODE = 77;

    private final JavaObjects objects;
    private final Declaration declaration;
    private final int version;
    private final Random random;
    private final Set<Extra> extras;

    DeclarationValues(JavaObjects objects, Declaration declaration, int version, long seed, Set<Extra> extras) {
        this.objects = objects;
        this.declaration = declaration;
        this.version = version;
        this.random = new Random(seed);
        this.extras = extras;
    }

    Object next(JavaType type) {
        return next(type, /* isUnsigned= */ false);
    }

    private Object next(JavaType type, boolean isUnsigned) {
        if (type instanceof Struct struct) {
            List<Object> components = new ArrayList<>();
            struct.fields().forEach(field -> components.add(next(field)));
            return objects.struct(struct, components, unknownTags());
        }
        if (type instanceof Union union) {
            return next(pick(random, union.cases()));
        }
        if (type instanceof Wrapper wrapper) {
            return objects.wrap(wrapper, next(wrapper.inner(), isUnsigned));
        }
        if (type instanceof EnumType enumType) {
            return objects.constant(enumType, pick(random, enumType.constants()));
        }
        if (type instanceof Open open) {
            Object unknown =
                    open.known().codes().isEmpty() ? OpenEnum.unknown(UNKNOWN_NAME) : OpenEnum.unknown(UNKNOWN_CODE);
            return random.nextInt(3) == 0
                    ? unknown
                    : objects.fromLeaf(open, pick(random, open.known().constants()));
        }
        if (type instanceof Boxed || type instanceof TimeAdapter) {
            return objects.fromLeaf(type, next(type.unwrapped(), isUnsigned));
        }
        if (type instanceof MapType map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            distinct(map.key(), isUnsigned).forEach(key -> entries.put(key, next(map.value())));
            return entries;
        }
        if (type instanceof Container container) {
            return container(container, isUnsigned);
        }
        return isUnsigned ? ((Scalar) type).nextUnsigned(random) : ((Scalar) type).next(random);
    }

    private Object next(Field field) {
        Object value = next(field.type(), field.isUnsigned());
        boolean isKept =
                field.versions().contains(version) || (field.ignorable() && extras.contains(Extra.IGNORABLE_VALUES));
        // Defaults are frequent, because tagged fields omit them.
        int choice = random.nextInt(5);
        if (!isKept || (choice == 0 && field.hasDefault()) || isReserved(field, value)) {
            return objects.defaultOf(field);
        }
        return choice == 1 && field.nullable().contains(version) ? null : value;
    }

    /** Returns whether the value is the one that {@code absent} reserves, which cannot be encoded. */
    private boolean isReserved(Field field, Object value) {
        if (field.absent().isEmpty() || !(field.presentType().unwrapped() instanceof Scalar)) {
            return false;
        }
        Object reserved = objects.fromLeaf(field.presentType(), field.absent().orElseThrow());
        return value.equals(
                field.type() instanceof Container optional ? objects.container(optional, List.of(reserved)) : reserved);
    }

    private Object container(Container container, boolean isUnsigned) {
        if (container.kind() == Kind.SET) {
            return objects.container(container, distinct(container.element(), isUnsigned));
        }
        List<Object> elements = new ArrayList<>();
        for (int i = random.nextInt(container.isOptional() ? 2 : 4); i > 0; i--) {
            elements.add(next(container.element(), isUnsigned));
        }
        return objects.container(container, elements);
    }

    /** Returns elements with different encodings. They have no extras, without which two of them could be equal. */
    private List<Object> distinct(JavaType type, boolean isUnsigned) {
        DeclarationValues exact = new DeclarationValues(objects, declaration, version, random.nextLong(), Set.of());
        Map<String, Object> elements = new LinkedHashMap<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            Object element = exact.next(type, isUnsigned);
            elements.putIfAbsent(DeepText.of(element), element);
        }
        return List.copyOf(elements.values());
    }

    private TaggedFields unknownTags() {
        TaggedField unknown = TaggedField.of(100 + random.nextInt(100), (byte[]) Scalar.BYTE_ARRAY.next(random));
        return random.nextBoolean()
                        && extras.contains(Extra.UNKNOWN_TAGS)
                        && declaration.flexible().contains(version)
                ? TaggedFields.of(unknown)
                : TaggedFields.EMPTY;
    }
}

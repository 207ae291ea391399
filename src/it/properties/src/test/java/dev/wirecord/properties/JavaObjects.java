package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Boxed;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Declared;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Open;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.lang.reflect.Array;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Instantiates the compiled types of declarations by reflection, including the defaults that the manual specifies. */
record JavaObjects(ClassLoader loader) {

    Object defaultOf(Field field) {
        if (field.isNullByDefault()) {
            return null;
        }
        return field.defaultValue().map(leaf -> fromLeaf(field.type(), leaf)).orElseGet(() -> defaultOf(field.type()));
    }

    private Object defaultOf(JavaType type) {
        if (type instanceof Struct struct) {
            return struct(struct, struct.fields().stream().map(this::defaultOf).toList(), TaggedFields.EMPTY);
        }
        if (type instanceof Wrapper wrapper) {
            return wrap(wrapper, defaultOf(wrapper.inner()));
        }
        if (type.unwrapped() instanceof EnumType enumType) {
            return fromLeaf(type, enumType.constants().get(enumType.codes().indexOf(0)));
        }
        if (type instanceof Container container) {
            return container(container, List.of());
        }
        return type instanceof MapType ? Map.of() : fromLeaf(type, ((Scalar) type.unwrapped()).defaultValue);
    }

    /** Converts a scalar value or the name of a constant to {@code type}, which may be a wrapper around it. */
    Object fromLeaf(JavaType type, Object leaf) {
        if (type instanceof Wrapper wrapper) {
            return wrap(wrapper, fromLeaf(wrapper.inner(), leaf));
        }
        if (type instanceof TimeAdapter adapter) {
            return Instant.ofEpochMilli((long) leaf + adapter.epochMillis());
        }
        if (type instanceof Open open) {
            return open(constant(open.known(), (String) leaf));
        }
        return type instanceof EnumType enumType ? constant(enumType, (String) leaf) : leaf;
    }

    @SuppressWarnings("unchecked") // the constant is an enum of a class that is known only at run time
    private static <E extends Enum<E>> OpenEnum<E> open(Object constant) {
        return OpenEnum.of((E) constant);
    }

    Object struct(Struct struct, List<Object> fields, TaggedFields unknownTags) {
        List<Object> components = new ArrayList<>(fields);
        if (struct.keepsUnknownTags()) {
            components.add(unknownTags);
        }
        return construct(struct, components.toArray());
    }

    Object wrap(Wrapper wrapper, Object inner) {
        return construct(wrapper, new Object[] {inner});
    }

    Object constant(EnumType type, String name) {
        return Stream.of(type.name().load(loader).getEnumConstants())
                .filter(constant -> constant.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Creates a container; an optional takes at most one element. */
    Object container(Container type, List<Object> elements) {
        return switch (type.kind()) {
            case LIST, COLLECTION -> elements;
            case SET -> new LinkedHashSet<>(elements);
            case ARRAY -> array(type.element(), elements);
            case OPTIONAL -> elements.stream().findFirst();
            case PRIMITIVE_OPTIONAL -> primitiveOptional(type.element(), elements);
        };
    }

    private Object array(JavaType element, List<Object> elements) {
        Object array = Array.newInstance(rawClass(element), elements.size());
        for (int i = 0; i < elements.size(); i++) {
            Array.set(array, i, elements.get(i));
        }
        return array;
    }

    private Class<?> rawClass(JavaType element) {
        if (element instanceof TimeAdapter) {
            return Instant.class;
        }
        if (element instanceof Declared declared) {
            return declared.name().load(loader);
        }
        if (element instanceof Boxed box) {
            return box.primitive().boxedClass();
        }
        return element instanceof Open ? OpenEnum.class : ((Scalar) element).javaClass;
    }

    private static Object primitiveOptional(JavaType element, List<Object> elements) {
        if (element == Scalar.INT) {
            return elements.isEmpty() ? OptionalInt.empty() : OptionalInt.of((int) elements.get(0));
        }
        if (element == Scalar.LONG) {
            return elements.isEmpty() ? OptionalLong.empty() : OptionalLong.of((long) elements.get(0));
        }
        return elements.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of((double) elements.get(0));
    }

    private Object construct(Declared record, Object[] components) {
        try {
            Class<?> type = record.name().load(loader);
            return type.isRecord()
                    ? type.getConstructors()[0].newInstance(components)
                    : Stream.of(type.getMethods())
                            .filter(method -> method.getName().equals(ClassSource.CREATE))
                            .findFirst()
                            .orElseThrow()
                            .invoke(null, components);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(record.name().canonicalName(), e);
        }
    }
}

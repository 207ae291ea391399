package dev.wirecord.properties;

import dev.wirecord.annotation.WireType;
import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.TimeAdapter;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.properties.Scalar.Wire;
import dev.wirecord.schema.Versions;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The combinations of types that the manual allows. They are stated here independently of the processor. */
final class TypeRules {

    private TypeRules() {}

    /** Returns whether the annotation and all types are valid. An edit can make a generated declaration invalid. */
    static boolean isValid(Declaration declaration) {
        boolean isEvent = declaration.isEvent();
        return (!isEvent || (declaration.apiKey() < 0 && declaration.flexible().equals(Versions.ALL)))
                && declaration
                        .body()
                        .walk()
                        .allMatch(
                                type -> type instanceof Scalar scalar ? scalar.occursIn(isEvent) : hasValidParts(type));
    }

    private static boolean hasValidParts(JavaType type) {
        if (type instanceof Struct struct) {
            return struct.allFields().stream().allMatch(TypeRules::isValid)
                    && struct.inWireOrder().containsAll(struct.retiredUntagged());
        }
        if (type instanceof Container container) {
            return isElement(container.kind(), container.element())
                    && (container.kind() != Kind.SET || container.walk().noneMatch(TypeRules::hasRetiredUntagged));
        }
        if (type instanceof Wrapper wrapper) {
            return isWrappable(wrapper.inner());
        }
        return !(type instanceof MapType map) || isKey(map.key());
    }

    private static boolean hasRetiredUntagged(JavaType type) {
        return type instanceof Struct struct && !struct.retiredUntagged().isEmpty();
    }

    private static boolean isValid(Field field) {
        boolean canBeOmitted = field.tag() >= 0
                || field.after().isPresent()
                || !field.versions().equals(Versions.ALL);
        return isComponent(field.type())
                && hasValidNull(field)
                && hasValidDefault(field)
                && (!canBeOmitted || field.hasDefault())
                && (!field.mapKey() || (field.tag() < 0 && isMapKey(field.type())));
    }

    private static boolean hasValidNull(Field field) {
        JavaType type = field.type();
        if (field.absent().isPresent() && !(field.canBeAbsent() && isFixedSize(field.presentType()))) {
            return false;
        }
        if (field.nullable().isNone()) {
            return type != Scalar.RECORDS;
        }
        boolean isAlwaysNullable = field.nullable().contains(field.versions());
        return isNullableAsOptional(type)
                ? isAlwaysNullable && field.defaultValue().stream().allMatch(Field.Default.NULL::equals)
                : !isOptional(type) && !isFixedSize(type) && (isAlwaysNullable || field.tag() < 0);
    }

    private static boolean hasValidDefault(Field field) {
        JavaType leaf = field.type().unwrapped();
        return field.defaultValue().stream()
                .allMatch(value -> value == Field.Default.NULL
                        ? field.nullable().contains(field.versions())
                        : leaf instanceof EnumType enumType
                                ? enumType.constants().contains(value)
                                : hasLiterals(leaf) && (leaf != Scalar.LINK || value instanceof URI));
    }

    /** Returns whether the type is a scalar whose values can be a {@code defaultValue}. */
    static boolean hasLiterals(JavaType type) {
        return type instanceof Scalar scalar && (scalar.wire == Wire.FIXED || scalar.wire == Wire.STRING);
    }

    static boolean isComponent(JavaType type) {
        List<JavaType> arguments = arguments(type).toList();
        long withAttribute =
                arguments.stream().filter(TypeRules::needsAttribute).count();
        boolean hasWireType =
                Stream.of(Scalar.UINT16, Scalar.UINT32, Scalar.INT8_ARRAY).anyMatch(arguments::contains);
        // One attribute cannot describe two type arguments.
        return withAttribute <= 1
                && !(arguments.contains(Scalar.INSTANT) && arguments.stream().anyMatch(TypeRules::isAdaptedInstant))
                && !arguments.containsAll(List.of(Scalar.STRING, Scalar.LONG_TEXT))
                && !(hasWireType && arguments.stream().anyMatch(MapType.class::isInstance))
                && (type == Scalar.RECORDS || !arguments.contains(Scalar.RECORDS));
    }

    /** Returns the unsigned {@code type} that a field can have, unless its Java type already needs that attribute. */
    static Optional<WireType> unsignedType(JavaType type) {
        JavaType leaf = element(type);
        if (leaf instanceof EnumType enumType) {
            boolean fits = enumType.width().equals("int")
                    && !enumType.codes().isEmpty()
                    && enumType.codes().stream().allMatch(code -> code >= 0);
            return fits ? Optional.of(WireType.UINT16) : Optional.empty();
        }
        if (leaf == Scalar.INT || leaf == Scalar.DATE) {
            return Optional.of(WireType.UINT16);
        }
        return Stream.of(Scalar.LONG, Scalar.INSTANT, Scalar.DURATION, Scalar.TIME)
                        .anyMatch(leaf::equals)
                ? Optional.of(WireType.UINT32)
                : Optional.empty();
    }

    /** Returns the type inside all containers, wrappers and adapters. */
    private static JavaType element(JavaType type) {
        return type.unwrapped() instanceof Container container ? element(container.element()) : type.unwrapped();
    }

    /** Returns whether the type is a single string or bytes, whose {@code flexible} can differ from the message's. */
    static boolean hasOwnLength(JavaType type) {
        JavaType leaf = (isOptional(type) ? type.parts().get(0) : type).unwrapped();
        return (leaf instanceof EnumType enumType && enumType.codes().isEmpty())
                || (leaf instanceof Scalar scalar
                        && scalar != Scalar.RECORDS
                        && (scalar.wire == Wire.STRING || scalar.wire == Wire.BYTES));
    }

    static boolean isWrappable(JavaType type) {
        return !isOptional(type) && arguments(type).noneMatch(each -> needsAttribute(each) || each == Scalar.RECORDS);
    }

    static boolean isElement(Kind kind, JavaType element) {
        return switch (kind) {
            case LIST, COLLECTION -> !isArray(element) && !isOptional(element);
            case SET -> isKey(element) || isStruct(element.unwrapped());
            case ARRAY -> element != Scalar.BYTE && isElement(Kind.LIST, element);
            case OPTIONAL -> !isOptional(element);
            case PRIMITIVE_OPTIONAL -> element == Scalar.INT || element == Scalar.LONG || element == Scalar.DOUBLE;
        };
    }

    static boolean isKey(JavaType type) {
        JavaType leaf = type.unwrapped();
        return isFixedSize(leaf)
                || leaf instanceof EnumType
                || leaf == Scalar.STRING
                || leaf == Scalar.LINK
                || leaf == Scalar.LONG_TEXT
                || leaf == Scalar.BYTE_BUFFER;
    }

    /** Returns whether a component of the type can have {@code mapKey}. */
    static boolean isMapKey(JavaType type) {
        JavaType present = isOptional(type) ? type.parts().get(0) : type;
        return isKey(present) || isStruct(present.unwrapped());
    }

    static boolean isFixedSize(JavaType type) {
        JavaType leaf = type.unwrapped();
        return (leaf instanceof EnumType enumType && !enumType.codes().isEmpty())
                || (leaf instanceof Scalar scalar && scalar.wire == Wire.FIXED);
    }

    /** Returns whether {@code nullable} gives the type the encoding of its optional, and null as its default. */
    static boolean isNullableAsOptional(JavaType type) {
        JavaType leaf = type.unwrapped();
        boolean isTimeStruct = leaf instanceof Scalar scalar && scalar.wire == Wire.STRUCT && leaf != Scalar.DECIMAL;
        return !isPrimitive(type) && (isFixedSize(leaf) || leaf instanceof EnumType || isTimeStruct);
    }

    /** Returns whether an event makes a component of the type nullable, and null by default. */
    static boolean isNullableInEvent(JavaType type) {
        return !isPrimitive(type) && !isOptional(type);
    }

    static boolean isPrimitive(JavaType type) {
        return type instanceof Scalar scalar && scalar.javaClass.isPrimitive();
    }

    static boolean isOptional(JavaType type) {
        return type instanceof Container container && container.isOptional();
    }

    /** Returns the type and, recursively, its type arguments: the types that the attributes of a field apply to. */
    static Stream<JavaType> arguments(JavaType type) {
        return type instanceof JavaType.Declared
                ? Stream.of(type)
                : Stream.concat(Stream.of(type), type.parts().stream().flatMap(TypeRules::arguments));
    }

    static boolean isAdapter(JavaType type) {
        return type instanceof TimeAdapter || (type instanceof Wrapper wrapper && wrapper.isAdapter());
    }

    private static boolean isAdaptedInstant(JavaType type) {
        return type == Scalar.EXACT_INSTANT || type instanceof TimeAdapter;
    }

    private static boolean isStruct(JavaType type) {
        return type instanceof Struct
                || type instanceof Union
                || (type instanceof Scalar scalar && scalar.wire == Wire.STRUCT);
    }

    private static boolean isArray(JavaType type) {
        return type.unwrapped() instanceof Container
                || type.unwrapped() instanceof MapType
                || type == Scalar.INT8_ARRAY;
    }

    private static boolean needsAttribute(JavaType type) {
        return (type instanceof Scalar scalar && !scalar.attribute().isEmpty()) || isAdapter(type);
    }
}

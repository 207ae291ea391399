package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Container;
import dev.wirecord.properties.JavaType.Container.Kind;
import dev.wirecord.properties.JavaType.EnumType;
import dev.wirecord.properties.JavaType.MapType;
import dev.wirecord.properties.JavaType.Struct;
import dev.wirecord.properties.JavaType.Union;
import dev.wirecord.properties.JavaType.Wrapper;
import dev.wirecord.properties.Scalar.Wire;
import java.util.List;
import java.util.stream.Stream;

/** The combinations of types that the manual allows. They are stated here independently of the processor. */
final class TypeRules {

    private TypeRules() {}

    static boolean isComponent(JavaType type) {
        List<JavaType> arguments = arguments(type).toList();
        long withAttribute =
                arguments.stream().filter(TypeRules::needsAttribute).count();
        boolean hasWireType =
                Stream.of(Scalar.UINT16, Scalar.UINT32, Scalar.INT8_ARRAY).anyMatch(arguments::contains);
        // One attribute cannot describe two type arguments.
        return withAttribute <= 1
                && !arguments.containsAll(List.of(Scalar.INSTANT, Scalar.EXACT_INSTANT))
                && !arguments.containsAll(List.of(Scalar.STRING, Scalar.LONG_TEXT))
                && !(hasWireType && arguments.stream().anyMatch(MapType.class::isInstance))
                && (type == Scalar.RECORDS || !arguments.contains(Scalar.RECORDS));
    }

    static boolean isWrappable(JavaType type) {
        return !isOptional(type) && arguments(type).noneMatch(each -> needsAttribute(each) || each == Scalar.RECORDS);
    }

    static boolean isElement(Kind kind, JavaType element) {
        return switch (kind) {
            case LIST -> !isArray(element) && !isOptional(element);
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
        boolean isPrimitive = type instanceof Scalar scalar && scalar.javaClass.isPrimitive();
        return !isPrimitive && (isFixedSize(leaf) || leaf instanceof EnumType || isTimeStruct);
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
        return (type instanceof Scalar scalar && !scalar.attribute().isEmpty())
                || (type instanceof Wrapper wrapper && wrapper.isAdapter());
    }
}

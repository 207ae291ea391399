package dev.wirecord.properties;

import java.util.List;
import java.util.stream.Stream;

/** The type of a record component in a generated {@link Declaration}. The tree is immutable. */
sealed interface JavaType
        permits Scalar, JavaType.Declared, JavaType.Boxed, JavaType.Open, JavaType.Container, JavaType.MapType {

    /** Returns the types that this one is made of. */
    default List<JavaType> parts() {
        return List.of();
    }

    /** Returns this type and all types within it. */
    default Stream<JavaType> walk() {
        return Stream.concat(Stream.of(this), parts().stream().flatMap(JavaType::walk));
    }

    /** Returns the type inside any wrappers, boxes and open enums, or else this one. */
    default JavaType unwrapped() {
        boolean isView = this instanceof Wrapper || this instanceof Boxed || this instanceof Open;
        return isView ? parts().get(0).unwrapped() : this;
    }

    /** Returns whether a field of this type has a default without {@code defaultValue}. */
    boolean hasDefault();

    /** A type with its own declaration. */
    sealed interface Declared extends JavaType {
        ClassName name();
    }

    /** An enum whose constants have the {@code codes}, which are of the primitive type {@code width}. Without codes, it is encoded by name. */
    record EnumType(ClassName name, List<String> constants, List<Integer> codes, String width, boolean hasFallback)
            implements Declared {
        @Override
        public boolean hasDefault() {
            return codes.contains(0);
        }
    }

    /** An {@code OpenEnum}. */
    record Open(EnumType known) implements JavaType {
        @Override
        public List<JavaType> parts() {
            return List.of(known);
        }

        @Override
        public boolean hasDefault() {
            return known.hasDefault();
        }
    }

    /** The box of a primitive, where the primitive itself would be possible too. */
    record Boxed(Scalar primitive) implements JavaType {
        @Override
        public List<JavaType> parts() {
            return List.of(primitive);
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }

    /** A record with one component, which has {@code @KafkaValue} or else is its own adapter. */
    record Wrapper(ClassName name, String component, JavaType inner, boolean isAdapter) implements Declared {
        @Override
        public List<JavaType> parts() {
            return List.of(inner);
        }

        @Override
        public boolean hasDefault() {
            return inner.hasDefault();
        }
    }

    /** A record; if it keeps unknown tags, its last component is {@link #UNKNOWN_TAGS}. */
    record Struct(ClassName name, List<Field> fields, boolean keepsUnknownTags) implements Declared {
        static final String UNKNOWN_TAGS = "unknownTags";

        @Override
        public List<JavaType> parts() {
            return fields.stream().map(Field::type).toList();
        }

        @Override
        public boolean hasDefault() {
            return fields.stream().allMatch(Field::hasDefault);
        }
    }

    /** A sealed interface. The code of a case is its index. */
    record Union(ClassName name, List<Struct> cases) implements Declared {
        @Override
        public List<JavaType> parts() {
            return List.copyOf(cases);
        }

        @Override
        public boolean hasDefault() {
            return false;
        }
    }

    /** A type with one element type. */
    record Container(Kind kind, JavaType element) implements JavaType {
        enum Kind {
            LIST,
            SET,
            ARRAY,
            OPTIONAL,
            /** {@code OptionalInt}, {@code OptionalLong} or {@code OptionalDouble}. */
            PRIMITIVE_OPTIONAL
        }

        boolean isOptional() {
            return kind == Kind.OPTIONAL || kind == Kind.PRIMITIVE_OPTIONAL;
        }

        @Override
        public List<JavaType> parts() {
            return List.of(element);
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }

    record MapType(JavaType key, JavaType value) implements JavaType {
        @Override
        public List<JavaType> parts() {
            return List.of(key, value);
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }
}

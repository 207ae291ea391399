package dev.wirecord.properties;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The type of a record component in a generated {@link Declaration}. The tree is immutable. */
sealed interface JavaType
        permits Scalar, JavaType.Declared, JavaType.Boxed, JavaType.Open, JavaType.Container, JavaType.MapType {

    /** Returns the types that this one is made of. */
    default List<JavaType> parts() {
        return List.of();
    }

    /** Returns a copy with other {@link #parts}. */
    default JavaType withParts(List<JavaType> parts) {
        return this;
    }

    /** Applies {@code change} to all types within this one, innermost first, and then to the result. */
    default JavaType map(UnaryOperator<JavaType> change) {
        return change.apply(
                withParts(parts().stream().map(part -> part.map(change)).toList()));
    }

    /** Returns this type and all types within it. */
    default Stream<JavaType> walk() {
        return Stream.concat(Stream.of(this), parts().stream().flatMap(JavaType::walk));
    }

    /** Returns the type inside any wrappers, adapters, boxes and open enums, or else this one. */
    default JavaType unwrapped() {
        boolean isView =
                this instanceof Wrapper || this instanceof TimeAdapter || this instanceof Boxed || this instanceof Open;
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
        public JavaType withParts(List<JavaType> parts) {
            return new Open((EnumType) parts.get(0));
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
        public JavaType withParts(List<JavaType> parts) {
            return new Wrapper(name, component, parts.get(0), isAdapter);
        }

        @Override
        public boolean hasDefault() {
            return inner.hasDefault();
        }
    }

    /** An {@code Instant} whose adapter, the class {@code name}, counts milliseconds from {@code epochMillis}. */
    record TimeAdapter(ClassName name, long epochMillis) implements Declared {
        @Override
        public List<JavaType> parts() {
            return List.of(Scalar.LONG);
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }

    /**
     * A record; if it keeps unknown tags, its last component is {@link #UNKNOWN_TAGS}.
     *
     * @param retired the components of its {@code @KafkaRetired} record
     */
    record Struct(ClassName name, List<Field> fields, List<Field> retired, boolean keepsUnknownTags)
            implements Declared {
        static final String UNKNOWN_TAGS = "unknownTags";

        /** Returns the fields, followed by the retired ones. */
        List<Field> allFields() {
            return Stream.concat(fields.stream(), retired.stream()).toList();
        }

        /** Returns the fields and, at their positions, the untagged retired ones. */
        List<Field> inWireOrder() {
            return Stream.concat(followersOf(""), fields.stream().flatMap(this::withFollowers))
                    .toList();
        }

        private Stream<Field> withFollowers(Field field) {
            return Stream.concat(Stream.of(field), followersOf(field.component()));
        }

        private Stream<Field> followersOf(String component) {
            return retired.stream()
                    .filter(field -> field.after().equals(Optional.of(component)))
                    .flatMap(this::withFollowers);
        }

        /** Returns the retired fields that are written as their defaults. */
        List<Field> retiredUntagged() {
            return retired.stream().filter(field -> field.after().isPresent()).toList();
        }

        Struct withFields(List<Field> changed) {
            return new Struct(name, changed, retired, keepsUnknownTags);
        }

        Struct withRetired(List<Field> changed) {
            return new Struct(name, fields, changed, keepsUnknownTags);
        }

        @Override
        public List<JavaType> parts() {
            return allFields().stream().map(Field::type).toList();
        }

        @Override
        public JavaType withParts(List<JavaType> parts) {
            List<Field> all = allFields();
            List<Field> changed = IntStream.range(0, all.size())
                    .mapToObj(i -> all.get(i).with(copy -> copy.type = parts.get(i)))
                    .toList();
            return withFields(changed.subList(0, fields.size()))
                    .withRetired(changed.subList(fields.size(), all.size()));
        }

        @Override
        public boolean hasDefault() {
            return fields.stream().allMatch(Field::hasDefault);
        }
    }

    /** A sealed interface. The code of a case is its index. */
    record Union(ClassName name, List<Struct> cases, boolean hasFallback) implements Declared {
        /** Returns the name of the {@code @KafkaUnknown} record. */
        ClassName fallbackName() {
            return name.nested(name.simpleName() + "Unknown");
        }

        @Override
        public List<JavaType> parts() {
            return List.copyOf(cases);
        }

        @Override
        public JavaType withParts(List<JavaType> parts) {
            return new Union(name, parts.stream().map(Struct.class::cast).toList(), hasFallback);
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
            COLLECTION,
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
        public JavaType withParts(List<JavaType> parts) {
            return new Container(kind, parts.get(0));
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }

    record MapType(JavaType key, JavaType value) implements JavaType {
        /** Returns the fields of the struct that encodes an entry. */
        List<Field> entryFields() {
            return List.of(Field.of("key", key), Field.of("value", value));
        }

        @Override
        public List<JavaType> parts() {
            return List.of(key, value);
        }

        @Override
        public JavaType withParts(List<JavaType> parts) {
            return new MapType(parts.get(0), parts.get(1));
        }

        @Override
        public boolean hasDefault() {
            return true;
        }
    }
}

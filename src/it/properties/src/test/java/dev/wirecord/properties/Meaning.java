package dev.wirecord.properties;

import dev.wirecord.properties.JavaType.Declared;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a value means, independent of its Java classes and its bytes. {@link Meanings} derives it from an object, and
 * {@link ExpectedWrite} and {@link ExpectedRead} predict it for the next program.
 */
sealed interface Meaning {

    /** Returns whether an application sees the same in both. It does not see into unknown tags and unknown cases. */
    boolean matches(Meaning other);

    /** Returns this meaning and those of the known members within it. */
    default Stream<Meaning> walk() {
        return Stream.of(this);
    }

    /** Returns whether it holds a tag, a case or a code that its program does not know. */
    default boolean hasUnknownContent() {
        return walk().anyMatch(part -> (part instanceof UnknownCode unknown
                        && !Leaves.isPlain(unknown.original().type()))
                || (part instanceof Choice choice && !choice.isKnown())
                || (part instanceof Members members && !members.kept().isEmpty()));
    }

    /** Null or an empty optional; {@code reserved} is the plain value that encodes it, if the field has {@code absent}. */
    record Absent(Optional<Leaf> reserved) implements Meaning {
        @Override
        public boolean matches(Meaning other) {
            return other instanceof Absent;
        }

        @Override
        public String toString() {
            return "absent";
        }
    }

    /** A value of a scalar or a time adapter, or the name of an enum constant. See {@link Leaves}. */
    record Leaf(JavaType type, Object value) implements Meaning {
        @Override
        public boolean matches(Meaning other) {
            return other instanceof Leaf leaf && value.equals(leaf.value);
        }

        @Override
        public String toString() {
            return type instanceof Declared ? value.toString() : DeepText.of(value);
        }
    }

    /** An {@code OpenEnum} without a constant, which still stands for what the original writer meant. */
    record UnknownCode(Leaf original) implements Meaning {
        @Override
        public boolean matches(Meaning other) {
            return other instanceof UnknownCode unknown
                    && Leaves.plain(original).equals(Leaves.plain(unknown.original));
        }

        @Override
        public String toString() {
            return "unknown(" + Leaves.plain(original) + ")";
        }
    }

    /** The {@code @KafkaUnknown} constant of an enum. */
    enum Fallback implements Meaning {
        FALLBACK;

        @Override
        public boolean matches(Meaning other) {
            return other == this;
        }
    }

    /** The elements of a collection, or the entries of a map. */
    record Elements(List<Meaning> elements, boolean isOrdered) implements Meaning {

        /** Returns the elements without those that match an earlier one. */
        static List<Meaning> distinct(List<Meaning> elements) {
            List<Meaning> distinct = new ArrayList<>();
            for (Meaning element : elements) {
                if (distinct.stream().noneMatch(element::matches)) {
                    distinct.add(element);
                }
            }
            return distinct;
        }

        static boolean hasDuplicates(List<Meaning> elements) {
            return distinct(elements).size() < elements.size();
        }

        @Override
        public boolean matches(Meaning other) {
            if (!(other instanceof Elements that) || elements.size() != that.elements.size()) {
                return false;
            }
            return (isOrdered && that.isOrdered)
                    ? IntStream.range(0, elements.size())
                            .allMatch(i -> elements.get(i).matches(that.elements.get(i)))
                    : elements.stream().allMatch(element -> count(element) == that.count(element));
        }

        private long count(Meaning element) {
            return elements.stream().filter(element::matches).count();
        }

        @Override
        public Stream<Meaning> walk() {
            return Stream.concat(Stream.of(this), elements.stream().flatMap(Meaning::walk));
        }

        @Override
        public String toString() {
            return elements.toString();
        }
    }

    /**
     * A record or a map entry.
     *
     * @param kept the fields of other generations that its {@code TaggedFields} component holds
     */
    record Members(List<Member> known, List<Member> kept) implements Meaning {
        @Override
        public boolean matches(Meaning other) {
            return other instanceof Members that
                    && known.size() == that.known.size()
                    && IntStream.range(0, known.size())
                            .allMatch(i -> known.get(i)
                                    .value()
                                    .matches(that.known.get(i).value()));
        }

        @Override
        public Stream<Meaning> walk() {
            return Stream.concat(
                    Stream.of(this),
                    known.stream().flatMap(member -> member.value().walk()));
        }

        @Override
        public String toString() {
            return Stream.concat(
                            known.stream().map(Member::toString), kept.stream().map(member -> "kept " + member))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
    }

    /** A case of a sealed interface. If it is not known, the fallback record holds it. */
    record Choice(String name, Meaning members, boolean isKnown) implements Meaning {
        @Override
        public boolean matches(Meaning other) {
            return other instanceof Choice that
                    && isKnown == that.isKnown
                    && (!isKnown || (name.equals(that.name) && members.matches(that.members)));
        }

        @Override
        public Stream<Meaning> walk() {
            return isKnown ? Stream.concat(Stream.of(this), members.walk()) : Stream.of(this);
        }

        @Override
        public String toString() {
            return (isKnown ? "" : "unknown ") + name + members;
        }
    }

    /** The value of a field, with the field's default if it has one. */
    record Member(Field field, Meaning value, Optional<Meaning> defaultValue) {

        Member with(Meaning other) {
            return new Member(field, other, defaultValue);
        }

        boolean isDefault() {
            return defaultValue.filter(value::matches).isPresent()
                    && value.walk()
                            .noneMatch(part -> part instanceof Members members
                                    && !members.kept().isEmpty());
        }

        boolean isForbiddenNull(int version) {
            return value instanceof Absent
                    && !TypeRules.isOptional(field.type())
                    && !field.nullable().contains(version);
        }

        /** Returns whether the default has a NaN. A tagged field with such a default is always written. */
        boolean hasNanDefault() {
            return defaultValue.stream()
                    .flatMap(Meaning::walk)
                    .flatMap(part -> part instanceof Absent absent ? absent.reserved().stream() : Stream.of(part))
                    .anyMatch(part -> part instanceof Leaf leaf && leaf.value().equals(Double.NaN));
        }

        @Override
        public String toString() {
            return field.name() + "=" + value;
        }
    }
}

package dev.wirecord.processor.schemas;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.schema.Versions;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Finds the released field that each field of a struct continues. Only fields of the same Java type match, because an
 * accessor cannot change its type.
 */
final class FieldMatcher {

    /** A field with its parsed ranges. */
    private record Placed(FieldDeclaration field, Versions versions, Versions tagged) {

        static Placed of(FieldDeclaration field) {
            String tagged = field.tagged().value();
            return new Placed(
                    field, FieldMatcher.versions(field), tagged == null ? Versions.NONE : Versions.parse(tagged));
        }

        boolean isPositional(int version) {
            return versions.contains(version) && !tagged.contains(version);
        }
    }

    private final List<Placed> released;
    private final List<Placed> current;
    private final Map<String, FieldDeclaration> matches = new LinkedHashMap<>();
    private final Set<String> taken = new HashSet<>();

    private FieldMatcher(StructDeclaration released, StructDeclaration current) {
        this.released = released.fields().stream().map(Placed::of).toList();
        this.current = current.fields().stream().map(Placed::of).toList();
    }

    /**
     * Returns the released fields by the components of the current ones.
     *
     * @param shared the versions in which both releases have the struct
     */
    static Map<String, FieldDeclaration> match(StructDeclaration released, StructDeclaration current, Versions shared) {
        FieldMatcher matcher = new FieldMatcher(released, current);
        // Names come first within a version, because a draft version may reorder its fields.
        matcher.matchAll((old, now) -> isSameName(old.field, now.field)
                && old.versions.intersect(now.versions).intersects(shared));
        each(shared).forEach(matcher::matchPositions);
        matcher.matchAll((old, now) -> old.tagged.intersect(now.tagged).intersects(shared)
                && old.field.tag().value().equals(now.field.tag().value()));
        // Across versions they come last, because a new field may take the name of a renamed one.
        matcher.matchAll((old, now) -> isSameName(old.field, now.field));
        return matcher.matches;
    }

    /** Returns whether two orders of the same fields give the same bytes in all the versions. */
    static boolean isSameLayout(List<FieldDeclaration> one, List<FieldDeclaration> other, Versions versions) {
        List<Placed> left = one.stream().map(Placed::of).toList();
        List<Placed> right = other.stream().map(Placed::of).toList();
        return each(versions).allMatch(version -> positional(left, version).equals(positional(right, version)));
    }

    static Versions versions(FieldDeclaration field) {
        return Versions.parse(field.versions().value());
    }

    private static IntStream each(Versions versions) {
        return versions.isNone() ? IntStream.empty() : IntStream.rangeClosed(versions.lowest(), versions.highest());
    }

    private void matchAll(BiPredicate<Placed, Placed> isSame) {
        for (Placed now : current) {
            released.stream().filter(old -> isSame.test(old, now)).forEach(old -> add(old.field, now.field));
        }
    }

    private void matchPositions(int version) {
        List<FieldDeclaration> old = positional(released, version);
        List<FieldDeclaration> now = positional(current, version);
        // Positions mean nothing in a version that was changed in place.
        if (old.size() == now.size()
                && IntStream.range(0, old.size()).allMatch(i -> isSameType(old.get(i), now.get(i)))) {
            IntStream.range(0, old.size()).forEach(i -> add(old.get(i), now.get(i)));
        }
    }

    private static List<FieldDeclaration> positional(List<Placed> fields, int version) {
        return fields.stream()
                .filter(field -> field.isPositional(version))
                .map(Placed::field)
                .toList();
    }

    private void add(FieldDeclaration old, FieldDeclaration now) {
        if (isSameType(old, now) && !matches.containsKey(now.component()) && taken.add(old.component())) {
            matches.put(now.component(), old);
        }
    }

    static boolean isSameName(FieldDeclaration old, FieldDeclaration now) {
        return MemberNames.capitalised(old.name().value())
                .equals(MemberNames.capitalised(now.name().value()));
    }

    /** Treats all structs as one type: the record keeps its released name. */
    private static boolean isSameType(FieldDeclaration old, FieldDeclaration now) {
        if (old.struct() != null && now.struct() != null) {
            return old.type().isArray() == now.type().isArray();
        }
        return old.type().name().equals(now.type().name());
    }
}

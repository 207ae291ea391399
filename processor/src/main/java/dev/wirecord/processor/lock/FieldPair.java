package dev.wirecord.processor.lock;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A field of a locked version in the record, and what the lock has in its place.
 *
 * @param declaration where it is written
 * @param now what it is
 * @param locked what it was, or null for one that is new
 */
record FieldPair(FieldDeclaration declaration, LockedField now, LockedField locked) {

    /**
     * Pairs the fields of a struct that exist in its locked versions with their lines in the lock.
     *
     * @param now the fields as {@code struct} has them, one for each
     * @param locked the locked fields, of which those without a partner are left in the list
     * @param around the locked versions in which the struct occurs
     */
    static List<FieldPair> match(
            StructDeclaration struct,
            List<LockedField> now,
            List<LockedField> locked,
            Versions around,
            LockedMessage block) {
        List<FieldDeclaration> fields = struct.fields();
        List<FieldPair> unpaired = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            FieldDeclaration field = fields.get(i);
            now.get(i).within(around).ifPresent(clipped -> unpaired.add(new FieldPair(field, clipped, null)));
        }
        return block.isByName(struct)
                ? matchByTag(unpaired, locked)
                : matchByName(unpaired, locked, struct, block.flexible().intersect(around));
    }

    /**
     * Finds what belongs together, by name; of the rest those are one field renamed whose bytes and position are the same.
     *
     * @param unpaired the pairs without a locked side
     * @param locked the locked fields, of which those without a partner are left in the list
     * @param flexible the locked flexible versions of the message in which the struct occurs
     */
    private static List<FieldPair> matchByName(
            List<FieldPair> unpaired, List<LockedField> locked, StructDeclaration struct, Versions flexible) {
        List<LockedField> all = List.copyOf(locked);
        BiPredicate<FieldPair, LockedField> name =
                (pair, field) -> pair.now.name().equals(field.name()) && !pair.replacesRetired(field, all, struct);
        BiPredicate<FieldPair, LockedField> bytes = (pair, field) -> pair.isNullableOptional()
                ? pair.now.hasEncodingOf(field, flexible)
                : pair.now.hasBytesOf(field, flexible);
        if (struct.synthetic()) {
            // The user does not choose the names in a synthetic struct, so an equal name may be a coincidence.
            return match(match(match(unpaired, locked, name.and(bytes)), locked, bytes), locked, name);
        }
        List<FieldPair> pairs = new ArrayList<>(match(unpaired, locked, name));
        for (int i = 0; i < pairs.size(); i++) {
            int index = i;
            // In a class, positions follow from names, so a field that gets the position of another is not that field.
            BiPredicate<FieldPair, LockedField> position =
                    (pair, field) -> field.positional().isNone()
                            || (!struct.isOrderedByName() && FieldOrder.fits(pairs, index, field, all));
            pairs.set(
                    i, match(List.of(pairs.get(i)), locked, bytes.and(position)).get(0));
        }
        return pairs;
    }

    /** Matches like {@link #matchByName}, but in an event by name, where the tag identifies a field. */
    private static List<FieldPair> matchByTag(List<FieldPair> unpaired, List<LockedField> locked) {
        return match(
                match(unpaired, locked, (pair, field) -> pair.now.tag() == field.tag()),
                locked,
                (pair, field) -> pair.now.name().equals(field.name()));
    }

    /** Returns whether the field is an optional whose empty value, and therefore its default, is null. */
    boolean isNullableOptional() {
        return declaration.type().isOptional() && now.defaultText().equals("null");
    }

    /** Returns whether {@code field} is now retired and this field has a new tag, so that it may reuse the name. */
    private boolean replacesRetired(LockedField field, List<LockedField> all, StructDeclaration struct) {
        return now.hasTag()
                && !now.facts().retired()
                && struct.retired().stream()
                        .anyMatch(retired -> field.hasTag()
                                ? retired.tag().value() == field.tag()
                                : retired.component().endsWith("." + declaration.component()))
                && all.stream().noneMatch(other -> other.hasTag() && other.tag() == now.tag());
    }

    private static List<FieldPair> match(
            List<FieldPair> pairs, List<LockedField> locked, BiPredicate<FieldPair, LockedField> same) {
        List<FieldPair> matched = new ArrayList<>();
        for (FieldPair pair : pairs) {
            LockedField partner = pair.locked != null
                    ? null
                    : locked.stream()
                            .filter(field -> same.test(pair, field))
                            .findFirst()
                            .orElse(null);
            locked.remove(partner);
            matched.add(partner == null ? pair : new FieldPair(pair.declaration, pair.now, partner));
        }
        return matched;
    }
}

package dev.wirecord.processor.lock;

import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Applies the differences that overrides have waived to a block of the base, so that the review of a change does not list
 * them. All other facts stay as the base has them, so the other edits of the same message or field keep their notes.
 */
final class WaivedEdits {

    private final Set<String> waived;
    private final LockedMessage before;
    private final LockedMessage now;

    /** Creates the edits; {@code waived} has the names of the differences that {@link BaseCheck} has found and CI accepts. */
    WaivedEdits(Set<String> waived, LockedMessage before, LockedMessage now) {
        this.waived = waived;
        this.before = before;
        this.now = now;
    }

    /** Returns the block of the base with the waived differences applied. */
    LockedMessage block() {
        if (before.isByName() != now.isByName()) {
            return now;
        }
        // In a change that passes, other versions, another API and another flexible range are waived or harmless.
        Versions common = before.versions().intersect(now.versions());
        LockedMessage earlier = LockedLayouts.clipped(before, common);
        LockedMessage later = LockedLayouts.clipped(now, common);
        return new LockedMessage(
                earlier.record(),
                later.api(),
                common,
                later.flexible(),
                earlier.format(),
                earlier.keepsTags(),
                later.typeId(),
                earlier.statedName(),
                applyToStruct(earlier.fields(), later.fields(), now.record()));
    }

    private List<LockedField> applyToStruct(List<LockedField> earlier, List<LockedField> later, String path) {
        List<LockedField> fields = new ArrayList<>();
        for (LockedField field : waived.contains(path) ? withUntaggedOf(earlier, later) : earlier) {
            String name = path + "." + field.name();
            Optional<LockedField> successor = field.findIn(later).or(() -> findRenamed(field, earlier, later));
            if (successor.isPresent()) {
                LockedField other = successor.orElseThrow();
                LockedField kept = waived.contains(name) ? applyToField(field, other, later) : field;
                fields.add(kept.with(kept.meaning(), kept.facts(), applyToStruct(kept.fields(), other.fields(), name)));
            } else if (!waived.contains(name)) {
                fields.add(field);
            }
        }
        return fields;
    }

    /** Returns the fields with the untagged ones added, dropped and ordered as they are now. */
    private static List<LockedField> withUntaggedOf(List<LockedField> earlier, List<LockedField> later) {
        List<LockedField> fields = new ArrayList<>();
        for (LockedField other : untagged(later)) {
            fields.add(other.findIn(earlier)
                    .or(() -> findRenamed(other, later, earlier).filter(field -> Renames.haveSameType(field, other)))
                    .filter(field -> field.positional().equals(other.positional()))
                    .orElse(other));
        }
        earlier.stream()
                .filter(field ->
                        field.positional().isNone() && field.findIn(fields).isEmpty())
                .forEach(fields::add);
        return fields;
    }

    /** Finds the field in the position of an untagged one, if neither name is on the other side. */
    private static Optional<LockedField> findRenamed(
            LockedField field, List<LockedField> own, List<LockedField> others) {
        List<LockedField> ownUntagged = untagged(own);
        List<LockedField> otherUntagged = untagged(others);
        int index = ownUntagged.indexOf(field);
        // The position counts from the nearest field that both sides have, because earlier ones may be gone.
        for (int start = index - 1; start >= 0; start--) {
            Optional<LockedField> common = ownUntagged.get(start).findIn(otherUntagged);
            if (common.isPresent()) {
                index += otherUntagged.indexOf(common.orElseThrow()) - start;
                break;
            }
        }
        return index >= 0 && index < otherUntagged.size()
                ? Optional.of(otherUntagged.get(index))
                        .filter(other -> other.findIn(own).isEmpty())
                : Optional.empty();
    }

    private static List<LockedField> untagged(List<LockedField> fields) {
        return fields.stream().filter(field -> !field.positional().isNone()).toList();
    }

    /** Returns a field with the layout, the conversion and the lost constants of its successor. */
    private static LockedField applyToField(LockedField field, LockedField other, List<LockedField> later) {
        boolean keepsMeaning = field.meaning().isKeptBy(other.meaning());
        boolean hasOtherType = !field.hasTypeOf(other);
        // A struct that became a list of structs, or the reverse, still has comparable members.
        boolean hasComparableMembers =
                !field.fields().isEmpty() && !other.fields().isEmpty();
        if (!keepsMeaning || (hasOtherType && !hasComparableMembers) || field.isReusedBy(other)) {
            return other;
        }
        // The place of a renumbered field now belongs to the other name. A plain rename needs no override, and keeps
        // its note.
        boolean isRenumbered = later.stream().anyMatch(each -> each.name().equals(field.name()));
        JavaFacts facts = field.facts()
                .withConversionOf(other.facts())
                .withMissing(other.facts().missing());
        return new LockedField(
                isRenumbered ? other.name() : field.name(),
                other.type(),
                other.versions(),
                other.tag(),
                other.tagged(),
                other.nullable(),
                other.flexible(),
                other.defaultText(),
                withoutLostConstants(field.meaning(), other.meaning()),
                other.facts().has(Trait.REMOVED) ? facts.withRemoved(true) : facts,
                field.fields());
    }

    /** Drops the constants that are gone, and gives renumbered ones their new codes. New constants are not added. */
    private static LockedMeaning withoutLostConstants(LockedMeaning earlier, LockedMeaning later) {
        SortedMap<Integer, String> codes = new TreeMap<>(earlier.codes());
        codes.keySet().removeIf(code -> earlier.losesCode(code, later));
        later.codes().forEach((code, name) -> {
            if (earlier.losesCode(code, later) || earlier.codes().containsValue(name)) {
                codes.put(code, name);
            }
        });
        SortedSet<String> names = new TreeSet<>(earlier.names());
        names.retainAll(later.names());
        return new LockedMeaning(
                earlier.kind(), codes, names, earlier.reserved(), earlier.fallback(), earlier.absent());
    }
}

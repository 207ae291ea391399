package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Says how to restore a locked field that was deleted, ended or retagged, and how to remove it compatibly. */
final class RestoreAdvice {

    static final String STILL_NEEDED = "Restore it, because a locked version cannot change";

    private final LockedMessage block;
    private final Versions locked;
    private final boolean isEvent;
    private final NextVersion next;

    /** The field whose advice declares the {@code @KafkaRetired} record of a struct. */
    private final Map<StructDeclaration, String> firstRetired = new HashMap<>();

    RestoreAdvice(LockedMessage block, LockedMessage declared) {
        this.block = block;
        this.locked = block.versions();
        this.isEvent = declared.isEvent();
        this.next = new NextVersion(block, declared);
    }

    /** Advises on a deleted field. Peers negotiate a version without it, but stored values need no new version. */
    String remove(LockedField field, StructSite owner) {
        boolean retires = field.positional().isNone()
                || (block.isStored() && owner.scope().set() == null);
        return remove(LockedSource.of(field, locked, isEvent, retires), field, owner, retires);
    }

    /** Returns the start of the advice on a deleted field, which first offers its name to a field that may be its rename. */
    static String keepName(LockedField field, StructSite owner) {
        boolean mayBeRenamed = owner.pairs().stream()
                .anyMatch(pair ->
                        pair.locked() == null && owner.renamedTo(pair.now()).contains(field));
        return mayBeRenamed
                ? "If it was renamed, write `@KafkaField(name = \"" + field.name()
                        + "\")` on the renamed field. Otherwise restore it. "
                : "Restore it. ";
    }

    private String remove(ComponentSource component, LockedField field, StructSite owner, boolean retires) {
        Optional<ComponentSource> valid = withValidDefault(component, field);
        if (valid.isEmpty()) {
            return "It has no default, so every version needs it";
        }
        if (retires) {
            return retire(valid.orElseThrow(), field, owner);
        }
        if (field.hasTag() || next.lacks(field, owner)) {
            return "The locked versions still need it";
        }
        ComponentSource ended = valid.orElseThrow()
                .withText("versions", field.versions().intersect(locked))
                .with("ignorable", true);
        return "To leave it out of the next version, write `" + ended + "`" + next.raise();
    }

    private static Optional<ComponentSource> withValidDefault(ComponentSource component, LockedField field) {
        LockedMeaning meaning = field.meaning();
        if (field.hasValidDefault()) {
            return Optional.of(component);
        }
        if (meaning.kind() != Kind.ENUM
                || (meaning.codes().isEmpty() && meaning.names().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(component.withText(
                "defaultValue",
                meaning.codes().isEmpty()
                        ? meaning.names().first()
                        : meaning.codes().firstKey()));
    }

    private String retire(ComponentSource component, LockedField field, StructSite owner) {
        StructDeclaration struct = owner.declaration();
        ComponentSource placed = field.positional().isNone() || struct.isOrderedByName()
                ? component
                : component.withText("after", owner.predecessor(field));
        boolean isFirst = struct.retired().isEmpty()
                && firstRetired.computeIfAbsent(struct, any -> field.name()).equals(field.name());
        String record = struct.className().simpleName();
        return isFirst
                ? "To remove it safely, declare `@KafkaRetired record Retired(" + placed + ") {}` in " + record
                        + " instead"
                : "To remove it safely, add `" + placed + "` to the @KafkaRetired record of " + record + " instead";
    }

    /** Advises on changed versions of a field, which usually mean that it was ended too early. */
    String restoreRange(FieldSite site) {
        LockedField field = site.pair().locked();
        ComponentSource restored = withLockedPlace(site);
        boolean wasEnded =
                site.pair().now().versions().highest() < field.versions().highest();
        return wasEnded && !site.retired() && !next.lacks(field, site.owner())
                ? remove(restored, field, site.owner(), /* retires= */ false)
                : "Write `" + restored + "`";
    }

    /** Advises on a changed tag. */
    String restoreTag(FieldSite site) {
        return "Write `" + withLockedPlace(site) + "`";
    }

    private ComponentSource withLockedPlace(FieldSite site) {
        return LockedSource.withPlace(
                ComponentSource.of(site.pair().declaration()), site.pair().locked(), locked);
    }
}

package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.ManualSection;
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
    private final SharedRecords shared;

    /** The field whose advice declares the {@code @KafkaRetired} record of a struct. */
    private final Map<StructDeclaration, String> firstRetired = new HashMap<>();

    RestoreAdvice(NextVersion next, SharedRecords shared) {
        this.block = next.block();
        this.locked = block.versions();
        this.isEvent = next.declared().isEvent();
        this.next = next;
        this.shared = shared;
    }

    /** Advises on a deleted field, which the user may have replaced with another. */
    String remove(LockedField field, StructSite owner) {
        boolean retires = retires(block, field, owner);
        String removal = remove(LockedSource.of(field, locked, isEvent, retires), field, owner, retires);
        if (!field.isLive() || owner.scope().retired() || next.lacks(field, owner)) {
            return removal;
        }
        // The error for the other field advises a tag, which would hide its values from released programs.
        return "If another field replaces it, keep both, because released programs set and read only "
                + LockedSource.component(field) + ". Add the replacement in a new version, and without a tag; "
                + ManualSection.SECOND_FIELD.see() + ". " + removal;
    }

    /**
     * Returns whether a message loses the field by retiring it, which a schema file cannot declare. Peers negotiate a version
     * without the field, but stored values need no new version.
     */
    private static boolean retires(LockedMessage message, LockedField field, StructSite owner) {
        return owner.syntax() == AdviceSyntax.JAVA
                && (field.positional().isNone()
                        || (message.isStored() && owner.scope().set() == null));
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
        String name = component.name();
        if (valid.isEmpty()) {
            return "Every version needs " + name + ", because it has no default";
        }
        if (!retires && (field.hasTag() || next.lacks(field, owner))) {
            return "The locked versions still need " + name;
        }
        String edit = shared.adviseCopies(
                        owner.declaration(),
                        message -> retires(message, field, owner)
                                ? Versions.NONE
                                : field.versions().intersect(message.versions()))
                .orElseGet(() ->
                        retires ? retire(valid.orElseThrow(), field, owner) : end(valid.orElseThrow(), field, owner));
        return "To discard the values of " + name + (retires ? ", " : " from the next version on, ") + edit;
    }

    private String end(ComponentSource component, LockedField field, StructSite owner) {
        Versions versions = field.versions().intersect(locked);
        // The lock lacks the name of a struct and the entity type, so it cannot show a whole field of a schema.
        String edit = owner.syntax() == AdviceSyntax.SCHEMA
                ? "give it `\"versions\": \"" + versions + "\", \"ignorable\": true`"
                : "write `" + component.withText("versions", versions).with("ignorable", true) + "`";
        return edit + next.raise();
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
                ? "declare `@KafkaRetired record Retired(" + placed + ") {}` in " + record + " instead"
                : "add `" + placed + "` to the @KafkaRetired record of " + record + " instead";
    }

    /** Advises on changed versions of a field, which usually mean that it was ended too early. */
    String restoreRange(FieldSite site) {
        LockedField field = site.pair().locked();
        ComponentSource restored = withLockedPlace(site);
        boolean wasEnded =
                site.pair().now().versions().highest() < field.versions().highest();
        return wasEnded && !site.retired() && !next.lacks(field, site.owner())
                ? remove(restored, field, site.owner(), /* retires= */ false)
                : "Write " + site.code(restored);
    }

    /** Advises on a changed tag. */
    String restoreTag(FieldSite site) {
        return "Write " + site.code(withLockedPlace(site));
    }

    private ComponentSource withLockedPlace(FieldSite site) {
        return LockedSource.withPlace(
                ComponentSource.of(site.pair().declaration()), site.pair().locked(), locked);
    }
}

package dev.wirecord.processor.lock;

import dev.wirecord.processor.compiler.Initializer;
import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.DerivedTags;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.schema.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Says how to make a rejected addition or change compatibly, with components that are ready to paste. It remembers its advice, so
 * that all of it can be applied together.
 */
final class LockAdvice {

    private final LockedMessage block;
    private final Versions locked;
    private final LockedMessage declared;
    private final NextVersion next;
    private final Function<FieldDeclaration, Initializer> initializers;

    /** The components that were told to take a new tag. */
    private final Map<StructDeclaration, List<String>> newTags = new HashMap<>();

    /** Creates the advice for a message whose declared versions include the locked ones. */
    LockAdvice(LockedMessage block, LockedMessage declared, Function<FieldDeclaration, Initializer> initializers) {
        this.initializers = initializers;
        this.block = block;
        this.locked = block.versions();
        this.declared = declared;
        this.next = new NextVersion(block, declared);
    }

    /** Advises on unlocking an edit of these versions. */
    String startAgain(Versions affected) {
        int first = affected.lowest();
        return "If it was never released, restore the block of " + declared.record()
                + " in the wire lock from the last release, or "
                + (first > locked.lowest()
                        ? "unlock versions " + Versions.range(first, locked.highest()) + " with `versions "
                                + Versions.range(locked.lowest(), first - 1) + "` in that block"
                        : "delete the block to start again");
    }

    /** Advises on a new field that is not tagged in all of its locked versions. */
    String add(FieldDeclaration field, LockedField now, StructSite owner) {
        List<LockedField> candidates = owner.renamedTo(now);
        String advice = addAsNew(field, now, owner);
        return candidates.isEmpty()
                ? advice
                : "If it was renamed, write " + Renames.keepingOneOf(candidates, field)
                        + ", which keeps the stored values. Otherwise " + Character.toLowerCase(advice.charAt(0))
                        + advice.substring(1);
    }

    private ComponentSource withSafeDefault(FieldDeclaration field, LockedField now) {
        return NewFields.withInitializer(field, initializers.apply(field), block.isByName())
                .orElseGet(() -> NewFields.withSafeDefault(field, now));
    }

    private String addAsNew(FieldDeclaration field, LockedField now, StructSite owner) {
        StructScope scope = owner.scope();
        Versions tagged = scope.flexible().intersect(now.tagged().isNone() ? now.versions() : now.tagged());
        boolean canBeTagged = !tagged.isNone()
                && scope.set() == null
                && !now.type().equals("records")
                && !field.mapKey().value()
                && now.flexible() == null
                && !(scope.keepsTags() && now.findVarying(tagged).isPresent());
        if (!canBeTagged) {
            return addInNewVersion(field, now, owner);
        }
        ComponentSource component = withSafeDefault(field, now);
        String advice = "Write `" + asTag(component, field, tagged.lowest(), owner) + "`, which released programs skip";
        return component.has("tag") || next.lacks(scope)
                ? advice
                : advice + ". If they must not ignore it, write `" + inNewVersion(component, owner) + "` instead"
                        + next.raise();
    }

    /** Advises on a new field that the locked versions cannot have, not even as a tag. */
    String addInNewVersion(FieldDeclaration field, LockedField now, StructSite owner) {
        return next.lacks(owner.scope())
                ? "Remove it, because its struct is not used after version "
                        + owner.scope().versions().highest()
                : "Write `" + inNewVersion(withSafeDefault(field, now), owner) + "`" + next.raise();
    }

    /** Advises on a change that needs a second field beside the record component that has the changed one. */
    String replace(FieldSite site) {
        String subject = site.isSynthetic() ? site.component().label() : "it";
        return secondField(site)
                .map(edit -> "to change " + subject + ", also " + edit)
                .orElse(RestoreAdvice.STILL_NEEDED);
    }

    /** Advises on a code or name, as {@code noun} says, that released readers would reject. */
    String addCode(FieldSite site, String noun) {
        return "Give " + site.component().label() + " a type with only the locked " + noun + "s"
                + secondField(site).map(edit -> ", and " + edit).orElse("") + lateFallback(site);
    }

    /** Advises on a fallback or an {@code OpenEnum} that was added after the first release. */
    private static String lateFallback(FieldSite site) {
        LockedField field = site.pair().locked();
        Versions fallback = site.pair().now().meaning().fallback();
        if (fallback.isNone()) {
            return "";
        }
        LockedField covered = field.with(field.meaning().withFallback(fallback), field.facts(), field.fields());
        return ". Or, if all deployed readers accept unknown values, change its line in the wire lock to `"
                + LockText.line(covered, /* hasFacts= */ true) + "`";
    }

    /**
     * Returns how to add the edited component as a new field. The old one stays, because stored values have only it. The
     * new one is not tagged, or old readers would take the default of the old one for the value. It is ignorable only in a
     * response, whose handler sets both.
     */
    private Optional<String> secondField(FieldSite changed) {
        FieldSite site = changed.component();
        StructSite owner = site.owner();
        LockedField field = site.pair().locked();
        if (site.retired() || next.lacks(field, owner) || owner.declaration().isSealedEvent()) {
            return Optional.empty();
        }
        if (block.isByName()) {
            ComponentSource renamed =
                    ComponentSource.of(site.pair().declaration()).without("tag", "name");
            return Optional.of("add `" + renamed.withName(unusedName(renamed.name(), owner.declaration()))
                    + "` under that new name, and set both until all readers use it");
        }
        ComponentSource component = NewFields.withSafeDefault(
                        site.pair().declaration(), site.pair().now())
                .without("tag", "name", "mapKey", "ignorable");
        component = component.withName(unusedName(component.name(), owner.declaration()));
        return Optional.of("add `" + inNewVersion(component, owner) + "`" + next.raise()
                + (block.isResponse()
                        ? ". The handler must keep setting the old field, because old clients get only that"
                        : ""));
    }

    private static String unusedName(String old, StructDeclaration struct) {
        String name = "new" + Character.toUpperCase(old.charAt(0)) + old.substring(1);
        boolean isTaken =
                struct.fields().stream().anyMatch(field -> field.name().value().equalsIgnoreCase(name));
        return isTaken ? unusedName(name, struct) : name;
    }

    /** Advises on a changed nullable range, which must cover all of a field's tagged versions or none. */
    String changeNullable(FieldSite site) {
        LockedField field = site.pair().locked();
        FieldDeclaration declaration = site.pair().declaration();
        // An optional, an enum or a time is nullable in all of its versions or in none.
        if (!field.nullable().isNone()
                || declaration.type().isOptional()
                || field.hasTag()
                || site.retired()
                || next.lacks(field, site.owner())) {
            return replace(site);
        }
        ComponentSource component = ComponentSource.of(declaration).withText("nullable", next.versions());
        boolean isNullByDefault = "null".equals(declaration.defaultValue().value());
        return "to allow null, write `" + (isNullByDefault ? component.without("defaultValue") : component) + "`"
                + next.raise();
    }

    /** Advises on a field that has the tag or position of a retired one. */
    String addInsteadOfRetired(FieldSite site) {
        LockedField now = site.pair().now();
        return now.positional().isNone()
                ? "write `"
                        + asTag(
                                ComponentSource.of(site.pair().declaration()).without("tag"),
                                site.pair().declaration(),
                                site.versions().lowest(),
                                site.owner())
                        + "`"
                : "add the new field with a tag or in a new version";
    }

    /** Advises on making the message flexible. */
    String becomeFlexible() {
        return "to make it flexible, write `flexible = \"" + next.versions() + "\"`" + next.raise();
    }

    private ComponentSource asTag(ComponentSource component, FieldDeclaration field, int first, StructSite owner) {
        ComponentSource tagged = component.without("versions", "tagged");
        if (!tagged.has("tag") && block.isEvent()) {
            // It depends on the name alone, so copies, reverts, branches and subclasses cannot collide.
            tagged = tagged.with("tag", DerivedTags.unused(field, owner.tags()));
        } else if (!tagged.has("tag")) {
            List<String> advised = newTags.computeIfAbsent(owner.declaration(), any -> new ArrayList<>());
            if (!advised.contains(component.name())) {
                advised.add(component.name());
            }
            tagged = tagged.with("tag", owner.nextTag() + advised.indexOf(component.name()));
        }
        tagged = first > locked.lowest() ? tagged.withText("versions", Versions.from(first)) : tagged;
        return block.isResponse() && first > owner.scope().versions().lowest()
                ? tagged.with("ignorable", true)
                : tagged;
    }

    private ComponentSource inNewVersion(ComponentSource component, StructSite owner) {
        ComponentSource later = component.without("tagged").withText("versions", next.versions());
        if (owner.scope().set() != null) {
            return later.without("ignorable");
        }
        return block.isResponse() ? later.with("ignorable", true) : later;
    }
}

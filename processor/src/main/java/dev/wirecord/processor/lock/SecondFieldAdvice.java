package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.processor.declaration.ComponentSource;
import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.ManualSection;
import java.util.Optional;

/**
 * Says how to change the type of a locked field by adding a second field beside it. Stored values and released programs have
 * only the old field, so the advice also says which of the two to set and to read. The manual has the same sentences.
 */
final class SecondFieldAdvice {

    private final LockedMessage block;
    private final NextVersion next;
    private final SharedRecords shared;

    SecondFieldAdvice(NextVersion next, SharedRecords shared) {
        this.block = next.block();
        this.shared = shared;
        this.next = next;
    }

    /** Returns the section of the manual that has the recipe for this message. */
    ManualSection section() {
        return block.isByName() ? ManualSection.SECOND_FIELD_BY_NAME : ManualSection.SECOND_FIELD;
    }

    /**
     * Returns the advice for the component that has the changed field; empty if there is no recipe.
     *
     * @param restore the words that tell the user to restore the old field, which "add" follows
     */
    Optional<String> add(FieldSite changed, String restore) {
        FieldSite site = changed.component();
        StructSite owner = site.owner();
        if (site.retired()
                || next.lacks(site.pair().locked(), owner)
                || owner.declaration().isSealedEvent()) {
            return Optional.empty();
        }
        String advice = block.isByName() ? addByName(site) : addInNewVersion(site);
        return Optional.of(
                shared.adviseCopies(owner.declaration(), SecondFieldAdvice::recipeOf)
                                .orElse(restore + advice) + "; " + section().see());
    }

    private static Object recipeOf(LockedMessage message) {
        return message.isByName() ? ManualSection.SECOND_FIELD_BY_NAME : NextVersion.startOf(message);
    }

    /** An old program passes the new field on while it edits the old one, so the new one can be stale although it is set. */
    private static String addByName(FieldSite site) {
        FieldDeclaration field = site.pair().declaration();
        String old = ComponentSource.of(field).name();
        String name = secondName(old, site.owner().declaration());
        return "add `" + ComponentSource.boxed(field).without("tag", "name").withName(name)
                + "`. Always set both, because released programs read and write only " + old + ". Read " + old
                + " when " + name + " is null or disagrees with it";
    }

    /** The new field is not tagged, or old readers would skip it and take the old field for the value. */
    private String addInNewVersion(FieldSite site) {
        LockedField locked = site.pair().locked();
        LockedField now = site.pair().now();
        String old = ComponentSource.of(site.pair().declaration()).name();
        // Null is the default of a second field, and so has the bytes of a value in which only the old field is set.
        ComponentSource flag = next.start(
                ComponentSource.of(
                        "boolean", unusedName(old + "IsNull", site.owner().declaration())),
                site.owner());
        String addFlag = "add " + site.owner().syntax().code(flag, "bool");
        boolean gainsNull = !canBeNull(locked) && canBeNull(now);
        String readFlag = "Read " + old + " only when " + flag.name() + " is false";
        if (gainsNull && differsOnlyInNull(locked, now)) {
            return addFlag + next.raise() + ". Set " + flag.name() + " in place of null. "
                    + (flag.isIgnorable() ? keepSetting(old) + ". " : "") + readFlag;
        }
        String name = secondName(old, site.owner().declaration());
        ComponentSource second = next.start(
                withUnsetDefault(site)
                        .without("tag", "name", "mapKey", "ignorable")
                        .withName(name),
                site.owner());
        return "add " + site.code(second) + next.raise() + ". "
                + (second.isIgnorable()
                        ? keepSetting(old)
                        : "Set " + name + " only for values that " + old + " cannot hold")
                + ". Read " + old + " when " + name + " has its default, because released programs set only " + old
                + (gainsNull ? ". To store null too, " + addFlag + ". " + readFlag : "");
    }

    private static String keepSetting(String old) {
        return "The handler must keep setting " + old + ", because old clients get only that field";
    }

    private static boolean canBeNull(LockedField field) {
        // The lock remembers the absent value of a field that has returned to its plain type.
        return !field.nullable().isNone()
                || (!field.meaning().absent().isEmpty() && !field.facts().has(Trait.PLAIN));
    }

    private static boolean differsOnlyInNull(LockedField locked, LockedField now) {
        // A nullable number or enum is a struct with one field.
        boolean isWrapped = now.type().equals("struct")
                && now.fields().size() == 1
                && locked.fields().isEmpty();
        LockedField value = isWrapped ? now.fields().get(0) : now;
        return Renames.haveSameType(locked, value)
                && locked.facts().convertsLike(value.facts())
                && locked.meaning().codes().equals(value.meaning().codes())
                && locked.meaning().names().equals(value.meaning().names());
    }

    /** Returns the edited component with a default that can mean "not set": null, or a value that the old field can hold. */
    private static ComponentSource withUnsetDefault(FieldSite site) {
        FieldDeclaration field = site.pair().declaration();
        LockedField locked = site.pair().locked();
        LockedField now = site.pair().now();
        boolean isLockedConstant = now.meaning().kind() == Kind.ENUM
                && locked.meaning().kind() == Kind.ENUM
                && now.with(locked.meaning(), now.facts(), now.fields()).hasValidDefault();
        boolean canMeanUnset = field.type().isPrimitive()
                || field.type().isOptional()
                || (now.type().startsWith("[]") && locked.type().startsWith("[]"))
                || !now.nullable().isNone()
                || now.type().equals("records")
                || isLockedConstant;
        return canMeanUnset
                ? NewFields.withSafeDefault(field, now)
                : ComponentSource.of(field).asOptional().without("nullable", "defaultValue");
    }

    private static String secondName(String old, StructDeclaration struct) {
        return unusedName(prefixed(old), struct);
    }

    private static String unusedName(String name, StructDeclaration struct) {
        boolean isTaken =
                struct.fields().stream().anyMatch(field -> field.name().value().equalsIgnoreCase(name));
        return isTaken ? unusedName(prefixed(name), struct) : name;
    }

    private static String prefixed(String name) {
        return "new" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}

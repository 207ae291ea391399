package dev.wirecord.processor.lock;

import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.Versions;

/**
 * Says how to make a rejected change compatibly.
 *
 * @param locked the locked versions of the message
 * @param declared the versions that its record declares, which include the locked ones
 * @param isEvent whether the record is an event, which usually starts without {@code TaggedFields} and {@code OpenEnum}
 */
record LockAdvice(Versions locked, Versions declared, boolean isEvent) {

    private static final String STILL_NEEDED = "the locked versions still need it";

    /** Advises on a deleted field; {@code around} holds the locked versions of its struct. */
    String remove(LockedField field, Versions around) {
        if (field.hasTag()) {
            return field.positional().isNone()
                    ? "to retire its tag, move the component unchanged into a nested `@KafkaRetired record Retired(...) {}`"
                    : "the versions in which it is not tagged still need it";
        }
        if (!field.hasValidDefault() && !field.meaning().names().isEmpty()) {
            return "to retire it, give it a `defaultValue` and write " + end(field) + raise();
        }
        if (!field.hasValidDefault()) {
            return field.meaning().kind() == Kind.ENUM
                    ? "to retire it, make it an Optional with `absent = \"0\"` and " + end(field) + raise()
                    : "it has no default, so every version needs it";
        }
        return hasEnded(field, around) ? STILL_NEEDED : "to retire it, write " + end(field) + raise();
    }

    /** Advises on a new field that is not tagged in all of its locked versions. */
    String add(LockedField field, Versions around) {
        if (!field.tagged().isNone()) {
            return "Write " + versions(field.tagged()) + ", so that it is always tagged";
        }
        return around.highest() < locked.highest()
                ? "Remove it, because its struct is not used after version " + around.highest()
                : "Write " + versions(next()) + raise();
    }

    /** Advises on a change that needs a new field. */
    private String replace(String subject, LockedField field, Versions around) {
        if (field.hasTag()) {
            return "to change " + subject + ", add a field with the next unused tag";
        }
        if (!field.hasValidDefault() && !hasEnded(field, around)) {
            return "to change " + subject + ", keep it and add an Optional field with " + versions(next()) + raise();
        }
        return hasEnded(field, around)
                ? STILL_NEEDED
                : "to change " + subject + ", end it with " + end(field) + " and add another with " + versions(next())
                        + raise();
    }

    /** Advises on replacing the record component that contains a changed field. */
    String replace(FieldSite site) {
        FieldSite component = site.component();
        String subject = site.isSynthetic() ? component.label() : "it";
        return replace(subject, component.pair().locked(), component.scope().versions());
    }

    /** Advises on a code or name, as {@code noun} says, that released readers would reject. */
    String addCode(FieldSite site, String noun) {
        FieldSite component = site.component();
        LockedField field = component.pair().locked();
        String keep = "Give " + component.label() + " a type with only the locked " + noun + "s";
        if (hasEnded(field, component.scope().versions())) {
            return keep;
        }
        return keep + ", and use the new " + noun + " in a new Optional field with "
                + (field.hasTag()
                        ? versions(field.tagged().isNone() ? next() : field.tagged()) + " and the next unused tag"
                        : versions(next()) + raise());
    }

    /** Advises on a changed nullable range, which must cover all of a field's tagged versions or none. */
    String changeNullable(LockedField field, Versions around) {
        // An enum or a time is nullable in all of its versions or in none.
        boolean isAllOrNone =
                field.meaning().kind() == Kind.ENUM || field.meaning().kind().isTimeStruct();
        return field.nullable().isNone() && !isAllOrNone && !field.hasTag() && !hasEnded(field, around)
                ? "to allow null, write `nullable = \"" + next() + "\"`" + raise()
                : replace("it", field, around);
    }

    /** Advises on a new field in the elements of a set. */
    String addToSetElement() {
        return "Write " + versions(next()) + " without `ignorable`" + raise();
    }

    /** Advises on a new tag or sealed case whose layout depends on the version. */
    String addVarying(boolean isCase) {
        return "Give it a record that is the same in those versions, or "
                + (isCase ? "use it in a new field with " : "write ") + versions(next()) + raise();
    }

    /** Advises on making the message flexible. */
    String becomeFlexible() {
        return "to make it flexible, write `flexible = \"" + next() + "\"`" + raise();
    }

    private boolean hasEnded(LockedField field, Versions around) {
        return field.versions().intersect(around).highest() < locked.highest();
    }

    private String end(LockedField field) {
        return versions(field.versions().intersect(locked));
    }

    private Versions next() {
        return Versions.from(locked.highest() + 1);
    }

    private String raise() {
        return declared.highest() > locked.highest()
                ? ""
                : ", and raise the message to \"" + Versions.range(declared.lowest(), locked.highest() + 1) + "\"";
    }

    private static String versions(Versions range) {
        return "`versions = \"" + range + "\"`";
    }
}

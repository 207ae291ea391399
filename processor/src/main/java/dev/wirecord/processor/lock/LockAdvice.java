package dev.wirecord.processor.lock;

import dev.wirecord.schema.Versions;

/**
 * Says how to make a rejected change compatibly.
 *
 * @param locked the locked versions of the message
 * @param declared the versions that its record declares, which include the locked ones
 */
record LockAdvice(Versions locked, Versions declared) {

    private static final String STILL_NEEDED = "the locked versions still need it";

    /** Advises on a deleted field; {@code around} holds the locked versions of its struct. */
    String remove(LockedField field, Versions around) {
        if (field.hasTag()) {
            return field.positional().isNone()
                    ? "to retire its tag, move the component unchanged into a nested `@KafkaRetired record Retired(...) {}`"
                    : "the versions in which it is not tagged still need it";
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
    String replace(LockedField field, Versions around) {
        if (field.hasTag()) {
            return "to change it, add a field with the next unused tag";
        }
        return hasEnded(field, around)
                ? STILL_NEEDED
                : "to change it, end it with " + end(field) + " and add another with " + versions(next()) + raise();
    }

    /** Advises on a changed nullable range, which must cover all of a field's tagged versions or none. */
    String changeNullable(LockedField field, Versions around) {
        return field.nullable().isNone() && !field.hasTag() && !hasEnded(field, around)
                ? "to allow null, write `nullable = \"" + next() + "\"`" + raise()
                : replace(field, around);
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

package dev.wirecord.processor.diagnostic;

import javax.tools.Diagnostic.Kind;

/** The diagnostics about the schemas of earlier releases. */
public enum ReleaseProblem implements ProblemType {
    RELEASES_UNREADABLE("wirecord.schemas.released must name a readable directory, but was \"%s\". "
            + "Create the directory, or remove the option."),
    RELEASE_NAME(
            "%s is not a release. Put each release's schemas into a subdirectory that is named by its version, such as 1.0."),
    RELEASE_LAYOUT(
            "The release %s has no schema in a directory that %s also has. Copy the schemas with the same relative paths."),
    RELEASE_OUTSIDE(
            "%s is outside the schema directory, so no release has a copy of it. Pass a directory that contains it to `-Awirecord.schemas`."),
    RELEASED_ORDER("The components of %s are now %s, but a released constructor takes the same types as %s. "
            + "Restore the order of the fields, or delete the message from the released schemas."),
    RELEASED_FIELD_REMOVED("The released component %s matches no field of versions %s. "
            + "It stays in the record, but is no longer read or written."),
    RELEASED_DRAFT_RENAMED(
            "The released component %s now holds the field %s, which has its place in the draft version %s. "
                    + "If that is a rename, remove `latestVersionUnstable` from the released copy of the request. "
                    + "If it is another field, set the `versions` of %s to \"none\" in the released copy, so that the component rejects values."),
    RELEASED_METHOD_REPLACED("The new field %s replaces the released method %s(). "
            + "To keep the method and give the component a suffix, set `@KafkaSchemas(keepBuilderMethods = true)`."),
    RELEASED_MESSAGE_REMOVED(
            "The released message %s was deleted or retired. It stays as it was released, unless `exclude` names its file.");

    private final String template;

    ReleaseProblem(String template) {
        this.template = template;
    }

    @Override
    public String template() {
        return template;
    }

    @Override
    public Kind kind() {
        return this == RELEASED_FIELD_REMOVED
                        || this == RELEASED_DRAFT_RENAMED
                        || this == RELEASED_METHOD_REPLACED
                        || this == RELEASED_MESSAGE_REMOVED
                ? Kind.NOTE
                : Kind.ERROR;
    }
}

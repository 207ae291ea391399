package dev.wirecord.processor.diagnostic;

import javax.tools.Diagnostic.Kind;

/** The diagnostics of the schema export. */
public enum ExportProblem implements ProblemType {
    EXPORT_OPTION(
            "wirecord.export must name a directory, but was empty. Pass `-Awirecord.export=<directory>`, or remove the option."),
    EXPORT_DIRECTORY(
            "Schemas cannot be exported to %s: %s. Check that `-Awirecord.export=<directory>` names a writable directory."),
    EXPORT_IMPORTED(
            "The export directory %s is also an input of @KafkaSchemas. Pass another directory to `-Awirecord.export`."),
    EXPORT_NAME_TAKEN(
            "%s and %s would both be exported to %s, ignoring case. Set a different `name` in the annotation of the newer one.%s"),
    EXPORT_OVERWRITE(
            "%s in %s was not written by the export, or was edited since. Delete the file, or pass another directory to `-Awirecord.export`."),
    EXPORT_SKIPPED(
            "No schemas are exported, because %s holds the export of %s from the class path. To export these messages, pass another directory to `-Awirecord.export`.");

    private final String template;

    ExportProblem(String template) {
        this.template = template;
    }

    @Override
    public String template() {
        return template;
    }

    @Override
    public Kind kind() {
        return this == EXPORT_SKIPPED ? Kind.NOTE : Kind.ERROR;
    }
}

package dev.wirecord.processor.copy;

import dev.wirecord.logical.SourceFacts;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.CopyProblem;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Collects the records and classes of a copy that have no {@code TaggedFields}, and so drop the fields that they lack. */
final class DroppedFields {

    private final Set<String> fields = new LinkedHashSet<>();
    private final Set<String> classes = new LinkedHashSet<>();

    /**
     * Compares a struct of the copy with the original's struct in its place.
     *
     * @param versions the versions in which the original has that struct
     */
    void compare(StructDeclaration declaration, StructSchema copy, StructSchema original, Versions versions) {
        // The tagged fields of a synthetic struct are sealed cases, which a copy keeps or rejects.
        if (declaration.synthetic()
                || declaration.isSealedEvent()
                || !declaration.taggedFields().isEmpty()) {
            return;
        }
        classes.add(declaration.className().simpleName());
        Set<Integer> declared = copy.fields().stream().map(FieldSchema::tag).collect(Collectors.toSet());
        for (FieldSchema field : original.fields()) {
            if (!declared.contains(field.tag())
                    && !SourceFacts.of(field).isRetired()
                    && !versions.intersect(field.versions()).isNone()) {
                fields.add(original.name() + "." + field.name());
            }
        }
    }

    /** Reports one error at the event, because a nested class may be a class file, which has no source position. */
    void report(Member event, String file, Diagnostics diagnostics) {
        if (!classes.isEmpty()) {
            int others = fields.size() - 1;
            diagnostics.report(
                    event.anchor(),
                    CopyProblem.COPY_DROPS_FIELDS,
                    event.label(),
                    fields.isEmpty()
                            ? "cannot keep the fields that a later " + file + " adds"
                            : "lacks fields that " + file + " has ("
                                    + fields.iterator().next() + (others == 0 ? "" : " and " + others + " more") + ")",
                    String.join(" and ", classes));
        }
    }
}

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

/** Collects the fields of an original that its copy neither declares nor keeps in {@code TaggedFields}. */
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
        if (declaration.synthetic() || !declaration.taggedFields().isEmpty()) {
            return;
        }
        Set<Integer> declared = copy.fields().stream().map(FieldSchema::tag).collect(Collectors.toSet());
        for (FieldSchema field : original.fields()) {
            if (!declared.contains(field.tag())
                    && !SourceFacts.of(field).isRetired()
                    && !versions.intersect(field.versions()).isNone()) {
                fields.add(original.name() + "." + field.name());
                classes.add(declaration.className().simpleName());
            }
        }
    }

    /** Reports one error at the event, because a nested class may be a class file, which has no source position. */
    void report(Member event, String file, Diagnostics diagnostics) {
        if (!fields.isEmpty()) {
            int others = fields.size() - 1;
            diagnostics.report(
                    event.anchor(),
                    CopyProblem.COPY_DROPS_FIELDS,
                    event.label(),
                    file,
                    fields.iterator().next() + (others == 0 ? "" : " and " + others + " more"),
                    String.join(" and ", classes));
        }
    }
}

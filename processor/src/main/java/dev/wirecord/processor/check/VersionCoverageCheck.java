package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.schema.Versions;

/**
 * Ranges fit the message's. A field may have been retired before the message's first version, as in Kafka's own schemas,
 * and one may start after its last; either is likely to be a mistake. A struct that no version has surely is one, unless
 * it is a common one.
 */
final class VersionCoverageCheck implements MessageCheck {

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        Versions versions = Ranges.read(message.versions()).orElse(Versions.NONE);
        if (versions.isNone()) {
            return;
        }
        Versions flexible = Ranges.read(message.flexible()).orElse(Versions.NONE);
        if (flexible.lowest() > versions.highest()) {
            diagnostics.report(
                    message.flexible().anchor(),
                    Problem.FLEXIBLE_OUTSIDE_MESSAGE,
                    flexible,
                    message.label(),
                    versions.highest(),
                    Versions.range(versions.lowest(), flexible.lowest()));
        }
        StructVersions reached = new StructVersions(message);
        for (StructDeclaration struct : Structs.of(message)) {
            if (struct.synthetic() && !struct.taggedFields().isEmpty() && !flexible.contains(reached.of(struct))) {
                // ConversionCheck reports a sealed interface outside the flexible versions.
                continue;
            }
            for (FieldDeclaration field : struct.fields()) {
                Ranges.read(field.versions())
                        .map(written -> reached.range(struct, written))
                        .ifPresent(range ->
                                checkField(field, range, message.label(), versions, reached.of(struct), diagnostics));
            }
        }
    }

    private static void checkField(
            FieldDeclaration field,
            Versions versions,
            String label,
            Versions message,
            Versions around,
            Diagnostics diagnostics) {
        boolean isInline = field.struct() != null && !field.struct().common();
        if (isInline && !around.isNone() && !versions.intersects(around)) {
            boolean isAhead = versions.lowest() > message.highest() && around.highest() == message.highest();
            String advice = isAhead
                    ? "Raise " + label + " to \"" + Versions.range(message.lowest(), versions.lowest()) + "\""
                    : "Remove the component if no other message uses it";
            diagnostics.report(
                    field.versions().anchor(),
                    Problem.STRUCT_NEVER,
                    field.component(),
                    versions,
                    around,
                    label,
                    advice,
                    Versions.from(isAhead ? around.highest() : around.lowest()));
        } else if (versions.lowest() > message.highest()) {
            diagnostics.report(
                    field.versions().anchor(),
                    Problem.VERSIONS_OUTSIDE_MESSAGE,
                    versions,
                    label,
                    message,
                    Versions.range(message.lowest(), versions.lowest()));
        } else if (!versions.intersects(message)) {
            warnOfRetired(field, versions, label, message, diagnostics);
        } else if (field.struct() != null) {
            checkStruct(field, versions.intersect(around), label, message, diagnostics);
        }
    }

    /** Kafka has such a field, and whoever imports its schema cannot change it. */
    private static void warnOfRetired(
            FieldDeclaration field, Versions versions, String label, Versions message, Diagnostics diagnostics) {
        diagnostics.report(
                field.versions().anchor(),
                Problem.VERSIONS_NEVER,
                versions,
                label,
                message,
                Versions.from(message.lowest()));
    }

    private static void checkStruct(
            FieldDeclaration field, Versions needed, String label, Versions message, Diagnostics diagnostics) {
        Versions offered = Ranges.read(field.struct().versions()).orElse(Versions.ALL);
        boolean goesOn = field.struct().common() && offered.intersects(message);
        if (!(goesOn ? Versions.from(offered.lowest()) : offered).contains(needed)) {
            // Other fields may need the struct's first version, and a common struct's last version fixes its layout.
            int first = offered.isNone() ? needed.lowest() : Math.min(offered.lowest(), needed.lowest());
            diagnostics.report(
                    field.versions().anchor(),
                    Problem.STRUCT_VERSIONS,
                    field.struct().className().simpleName(),
                    offered,
                    needed,
                    label,
                    goesOn ? Versions.range(first, offered.highest()) : Versions.from(first));
        }
    }
}

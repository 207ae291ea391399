package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.declaration.RetiredPositions;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.schema.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Checks that each retired field that is untagged in some version has a position, and is not in a set. */
final class RetiredCheck implements MessageCheck {

    private static final String NAME_PREDECESSOR =
            "Name the untagged component before it, or write `after = \"\"` if it was the first";

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        for (StructDeclaration struct : Structs.of(message)) {
            for (FieldDeclaration field : struct.components()) {
                if (field.after().written()) {
                    report(field, "it is not in a @KafkaRetired record", "Remove `after`", diagnostics);
                }
                if (field.struct() != null
                        && field.type().conversion().logicalType().isSet()) {
                    checkElements(field, diagnostics);
                }
            }
            Map<String, FieldDeclaration> followers = new HashMap<>();
            for (FieldDeclaration field : struct.retired()) {
                if (field.after().written()) {
                    checkPosition(field, struct, followers, diagnostics);
                } else {
                    checkTagged(field, message, diagnostics);
                }
            }
        }
    }

    private static void checkTagged(FieldDeclaration field, MessageDeclaration message, Diagnostics diagnostics) {
        Versions all = Ranges.read(message.versions()).orElse(Versions.NONE);
        Versions versions = Ranges.read(field.versions()).orElse(Versions.NONE).intersect(all);
        if (!field.tag().written()) {
            diagnostics.report(field.anchor(), TypeProblem.RETIRED_UNTAGGED, field.component(), "has no tag");
        } else if (!Ranges.read(field.tagged()).orElse(Versions.ALL).contains(versions)) {
            diagnostics.report(
                    field.tagged().anchor(),
                    TypeProblem.RETIRED_UNTAGGED,
                    field.component(),
                    "is not tagged in version " + versions.lowest() + " of " + message.label());
        }
    }

    /** Checks {@code after}; {@code followers} has the fields that are already placed, by their predecessors. */
    private static void checkPosition(
            FieldDeclaration field,
            StructDeclaration struct,
            Map<String, FieldDeclaration> followers,
            Diagnostics diagnostics) {
        String name = field.after().value();
        Optional<FieldDeclaration> predecessor = RetiredPositions.predecessor(field, struct);
        if (field.isAlwaysTagged()) {
            report(field, "it is tagged in all of its versions", "Remove `after`", diagnostics);
        } else if (!name.isEmpty()
                && predecessor.filter(FieldDeclaration::hasPosition).isEmpty()) {
            String reason = struct.className().simpleName() + " has no untagged component \"" + name + "\"";
            report(field, reason, NAME_PREDECESSOR, diagnostics);
        } else if (!RetiredPositions.isPlaced(field, struct)) {
            report(field, "the field that it names has no position either", NAME_PREDECESSOR, diagnostics);
        } else {
            FieldDeclaration other = followers.putIfAbsent(
                    predecessor.map(FieldDeclaration::component).orElse(""), field);
            if (other != null) {
                report(
                        field,
                        other.component() + " has the same position",
                        "On the later of the two, name the earlier one",
                        diagnostics);
            }
        }
    }

    private static void checkElements(FieldDeclaration set, Diagnostics diagnostics) {
        Structs.of(set.struct()).stream()
                .flatMap(struct -> struct.retired().stream())
                .filter(field -> field.after().written())
                .forEach(field -> diagnostics.report(
                        field.anchor(), TypeProblem.RETIRED_IN_SET, field.component(), set.component()));
    }

    private static void report(FieldDeclaration field, String reason, String advice, Diagnostics diagnostics) {
        diagnostics.report(field.after().anchor(), TypeProblem.RETIRED_POSITION, field.component(), reason, advice);
    }
}

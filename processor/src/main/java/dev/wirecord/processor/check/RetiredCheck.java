package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.schema.Versions;

/** Only a field that is tagged in all of its versions can be retired: a codec cannot omit any other. */
final class RetiredCheck implements MessageCheck {

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        Versions all = Ranges.read(message.versions()).orElse(Versions.NONE);
        for (StructDeclaration struct : Structs.of(message)) {
            for (FieldDeclaration field : struct.retired()) {
                Versions versions =
                        Ranges.read(field.versions()).orElse(Versions.NONE).intersect(all);
                if (!field.tag().written()) {
                    diagnostics.report(
                            field.anchor(),
                            TypeProblem.RETIRED_UNTAGGED,
                            field.component(),
                            "has no tag",
                            "Move it back and end its `versions` with the last released version");
                } else if (!Ranges.read(field.tagged()).orElse(Versions.ALL).contains(versions)) {
                    diagnostics.report(
                            field.tagged().anchor(),
                            TypeProblem.RETIRED_UNTAGGED,
                            field.component(),
                            "is not tagged in version " + versions.lowest(),
                            "Move it back until the message drops its untagged versions");
                }
            }
        }
    }
}

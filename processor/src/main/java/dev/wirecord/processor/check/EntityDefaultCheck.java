package dev.wirecord.processor.check;

import dev.wirecord.processor.declaration.FieldDeclaration;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.declaration.Ranges;
import dev.wirecord.processor.declaration.StructDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.Problem;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.Versions;

/**
 * Notes a default topic name, group id or transactional id that a request can leave out. The handler then reads the default,
 * but {@code Filter.authorize} checks only the names in the frame.
 */
final class EntityDefaultCheck implements MessageCheck {

    @Override
    public void check(MessageDeclaration message, Diagnostics diagnostics) {
        if (message.type().value() == MessageType.REQUEST && !message.isImported()) {
            Ranges.read(message.versions())
                    .ifPresent(versions -> check(message.body(), versions, /* canBeOmitted= */ false, diagnostics));
        }
    }

    /**
     * Checks a struct that occurs in the given versions.
     *
     * @param canBeOmitted whether a request can lack the whole struct, which then reads as the defaults of its fields
     */
    private static void check(
            StructDeclaration struct, Versions versions, boolean canBeOmitted, Diagnostics diagnostics) {
        for (FieldDeclaration field : struct.components()) {
            Versions present =
                    Ranges.read(field.versions()).orElse(Versions.ALL).intersect(versions);
            boolean usesDefault = canBeOmitted || !present.equals(versions) || isTagged(field, present);
            String value = field.defaultValue().value();
            if (field.struct() != null) {
                // An omitted list is empty, and an omitted null has no fields either.
                boolean hasMembers = !KafkaTypes.isArray(field) && !"null".equals(value);
                if (hasMembers || !present.isNone()) {
                    check(field.struct(), hasMembers ? versions : present, hasMembers && usesDefault, diagnostics);
                }
            } else if (usesDefault && isName(field) && value != null && !value.isEmpty() && !value.equals("null")) {
                diagnostics.report(field.defaultValue().anchor(), Problem.ENTITY_DEFAULT, field.component(), value);
            }
        }
    }

    private static boolean isTagged(FieldDeclaration field, Versions present) {
        return field.tag().value() >= 0
                && Ranges.read(field.tagged()).orElse(Versions.ALL).intersects(present);
    }

    private static boolean isName(FieldDeclaration field) {
        return KafkaTypes.scalar(field) == ScalarType.STRING && KafkaTypes.isMarkedAsName(field);
    }
}

package dev.wirecord.processor.check;

import dev.wirecord.logical.TypeIds;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.TypeProblem;
import dev.wirecord.schema.MessageSchema;

/** Checks that a message can have the type id that it declares or takes from its original. */
public final class TypeIdCheck {

    private TypeIdCheck() {}

    /** Reports the problems of a message, whose schema already has its attributes. */
    public static void check(MessageDeclaration message, MessageSchema schema, Diagnostics diagnostics) {
        message.typeId()
                .filter(stated -> stated.value() && !message.isByName())
                .ifPresent(stated -> diagnostics.report(stated.anchor(), TypeProblem.TYPE_ID_BY_POSITION));
        if (TypeIds.of(schema).isPresent()) {
            message.body().fields().stream()
                    .filter(field -> field.tag().value() == TypeIds.TAG)
                    .forEach(field ->
                            diagnostics.report(field.tag().anchor(), TypeProblem.TYPE_ID_TAG, field.component()));
        }
    }
}

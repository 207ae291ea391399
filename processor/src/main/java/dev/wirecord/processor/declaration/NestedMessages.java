package dev.wirecord.processor.declaration;

import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.diagnostic.TypeProblem;
import javax.lang.model.element.TypeElement;

/** Checks a message that is a part of another one, where the outer annotation decides its bytes. */
final class NestedMessages {

    private NestedMessages() {}

    /** Reports what a record or sealed interface would lose of its own annotation, if it has one. */
    static void check(ReadContext context, Adapters adapters, TypeElement nested, SourceAnchor use) {
        TypeElement root = context.root();
        if (!MessageAnnotations.isMessage(root)) {
            return;
        }
        if (!context.isEvent() && MessageAnnotations.isEvent(nested)) {
            context.report(use, TypeProblem.EVENT_IN_MESSAGE, nested.getSimpleName(), root.getSimpleName());
        } else {
            adapters.reportIgnored(context.message(nested), nested, root, use);
        }
    }
}

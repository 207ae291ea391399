package dev.wirecord.processor.compilation;

import dev.wirecord.processor.copy.Original;
import dev.wirecord.processor.declaration.MessageDeclaration;
import dev.wirecord.processor.model.MessageModel;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/**
 * A message, and what became of it.
 *
 * @param type the record
 * @param model the message, or null when it has problems
 * @param declaration where it was written, or null when it has problems
 * @param original the event that it is a copy of, or null
 * @param isComplete whether its codec is there, or it needs none
 * @param isPending whether its codec is sure to be there, or is not refused yet, in a later round
 */
public record ListedMessage(
        TypeElement type,
        MessageModel model,
        MessageDeclaration declaration,
        @Nullable Original original,
        boolean isComplete,
        boolean isPending) {}

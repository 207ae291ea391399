package dev.wirecord.processor.session;

import dev.wirecord.processor.compilation.ClassOutput;
import dev.wirecord.processor.compilation.Compilation;
import dev.wirecord.processor.compilation.CompiledTypes;
import dev.wirecord.processor.compilation.MessageIndex;
import dev.wirecord.processor.declaration.MessageAnnotations;
import dev.wirecord.processor.lock.WireLock;
import dev.wirecord.processor.model.MessageModel;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/**
 * Decides whether the record of a block in the lock is gone, and so whether another message can take that block. An old class in
 * the output directory causes no error, but frees its block if its source was deleted, or if a renamed message has its API key.
 */
final class LockedRecords {

    private final Elements elements;
    private final CompiledTypes compiled;
    private final ClassOutput output;
    private final MessageIndex index;

    LockedRecords(Compilation compilation) {
        this.elements = compilation.environment().getElementUtils();
        this.compiled = compilation.compiled();
        this.output = compilation.output();
        this.index = compilation.index();
    }

    /** Returns whether the compiler sees no message with this class name. */
    boolean isGone(String record) {
        TypeElement type = elements.getTypeElement(record);
        return type == null || !MessageAnnotations.isMessage(type);
    }

    /**
     * Returns whether a record is gone, or has only the class that a build tool has left after its source was deleted. Such a
     * class frees its block, but is no reason for an error, because it can hide the record's new class in a dependency.
     */
    boolean isLost(String record) {
        return isGone(record) || (!isCompiled(record) && index.isLeftover(record));
    }

    /** Returns whether this compilation has the source of a class, whether or not it is still a message. */
    boolean isCompiled(String record) {
        TypeElement type = elements.getTypeElement(record);
        return type != null && compiled.has(type);
    }

    /** Returns whether a record is a message in a dependency. */
    boolean isInDependency(String record) {
        return output.isElsewhere(record, compiled) && !isGone(record);
    }

    /**
     * Gives each moved or renamed message its block.
     *
     * @param earlier the class names of the messages that earlier compilations have left, and that stay in the provider
     */
    void followMoves(WireLock lock, List<MessageModel> messages, Set<String> earlier) {
        messages.forEach(message -> lock.followKey(message, record -> keepsKey(record, earlier)));
        lock.followNames(messages, this::isLost);
    }

    /** Returns false also for a class that a renamed message replaces in the provider, even if its source still exists. */
    private boolean keepsKey(String record, Set<String> earlier) {
        return !isGone(record) && (isCompiled(record) || earlier.contains(record) || isInDependency(record));
    }
}

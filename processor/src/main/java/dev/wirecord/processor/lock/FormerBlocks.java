package dev.wirecord.processor.lock;

import dev.wirecord.processor.model.MessageModel;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the block that a message had before its class was moved or renamed. The build and CI share this rule. */
final class FormerBlocks {

    private FormerBlocks() {}

    /**
     * Returns the class names of the blocks that have lost their record, and have the message's stored name. The lock has
     * only class names, so a block with the simple name of the message's class matches too, and is listed later. A block
     * that the message's API key already identifies is not returned.
     *
     * @param blocks the blocks by class name
     */
    static List<String> byName(MessageModel message, Map<String, LockedMessage> blocks, Predicate<String> isLost) {
        return Stream.of(message.schema().name(), message.body().className().simpleName())
                .distinct()
                .flatMap(name -> blocks.entrySet().stream()
                        .filter(block -> block.getValue().simpleName().equals(name)))
                .filter(block -> canBelongTo(block.getValue(), message) && isLost.test(block.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether neither has a key, or both have the same one in different packages, as a moved log record has. */
    private static boolean canBelongTo(LockedMessage block, MessageModel message) {
        return message.schema().type().hasApiKey()
                ? block.api().equals(LockedLayouts.api(message.schema())) && !block.hasKeyOf(message)
                : !block.hasApiKey();
    }
}

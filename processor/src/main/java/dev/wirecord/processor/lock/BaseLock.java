package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.MessageModel;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The earlier lock that {@code wirecord.lock.base} names. */
final class BaseLock {

    private final String file;
    private final Diagnostics diagnostics;
    private final Map<String, LockedMessage> blocks;

    BaseLock(String file, SourceAnchor anchor, Diagnostics diagnostics) {
        this.file = file;
        this.diagnostics = diagnostics;
        this.blocks = new TreeMap<>(LockFile.read(file, anchor, diagnostics).blocks());
        if (isMissing(file)) {
            diagnostics.report(anchor, LockProblem.LOCK_MISSING, file);
        }
    }

    private static boolean isMissing(String file) {
        try {
            return !Files.exists(Path.of(file));
        } catch (InvalidPathException e) {
            // Reading has reported it.
            return false;
        }
    }

    /**
     * Compares the block of a message with the earlier one.
     *
     * @param records the records that the lock has now
     * @param corrections applies the corrections of a copy to a block
     */
    void check(
            MessageModel message,
            LockedMessage now,
            Set<String> records,
            UnaryOperator<LockedMessage> corrections,
            SourceAnchor anchor) {
        Optional.ofNullable(blocks.get(now.record()))
                .or(() -> renamed(message, records))
                .ifPresent(before -> {
                    blocks.remove(before.record());
                    new BaseCheck(name(), corrections.apply(before), now, anchor, diagnostics).check();
                });
    }

    /** Returns the block that no longer has a record and has the message's key or, without a key, its simple name. */
    private Optional<LockedMessage> renamed(MessageModel message, Set<String> records) {
        String simpleName = "." + message.body().className().simpleName();
        return blocks.values().stream()
                .filter(block -> !records.contains(block.record()))
                .filter(block -> message.schema().type().hasApiKey()
                        ? block.hasKeyOf(message)
                        : ("." + block.record()).endsWith(simpleName))
                .findFirst();
    }

    /** Prints a note for each earlier block that the lock no longer has. */
    void noteDeleted(Set<String> records, SourceAnchor anchor) {
        blocks.values().stream()
                .filter(block -> !records.contains(block.record()))
                .forEach(block -> diagnostics.report(
                        anchor, LockProblem.LOCK_BASE_UNLOCKED, block.record(), block.versions(), name(), "none"));
    }

    private String name() {
        return String.valueOf(Path.of(file).getFileName());
    }
}

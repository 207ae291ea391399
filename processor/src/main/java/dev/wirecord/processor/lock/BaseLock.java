package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.Diagnostics;
import dev.wirecord.processor.diagnostic.LockProblem;
import dev.wirecord.processor.diagnostic.SourceAnchor;
import dev.wirecord.processor.model.MessageModel;
import dev.wirecord.schema.Versions;
import java.io.IOException;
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

    private static final String OVERRIDE_ADVICE =
            "If it is deliberate, add the line `Wire-Lock-Override: <reason>` to a commit message.";

    private final String file;
    private final boolean isStrict;
    private final Diagnostics diagnostics;
    private final Map<String, LockedMessage> blocks;

    BaseLock(String file, boolean isStrict, SourceAnchor anchor, Diagnostics diagnostics) {
        this.file = file;
        this.isStrict = isStrict;
        this.diagnostics = diagnostics;
        this.blocks = new TreeMap<>(LockFile.read(file, anchor, diagnostics).blocks());
        if (isMissing(file)) {
            diagnostics.report(anchor, LockProblem.LOCK_MISSING, file);
        }
    }

    static boolean isMissing(String file) {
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
                    if (!before.versions().isNone() && !now.versions().contains(before.versions())) {
                        reportUnlocked(anchor, now.record(), before.versions(), now.versions());
                    }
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

    /** Reports each earlier block that the lock no longer has. */
    void reportDeleted(Set<String> records, SourceAnchor anchor) {
        blocks.values().stream()
                .filter(block -> !records.contains(block.record()))
                .forEach(block -> reportUnlocked(anchor, block.record(), block.versions(), Versions.NONE));
    }

    private void reportUnlocked(SourceAnchor anchor, String record, Versions before, Versions now) {
        Object[] facts = {record, before, name(), now};
        if (isStrict) {
            diagnostics.reportAsError(anchor, LockProblem.LOCK_BASE_UNLOCKED, OVERRIDE_ADVICE, facts);
        } else {
            diagnostics.report(anchor, LockProblem.LOCK_BASE_UNLOCKED, facts);
        }
    }

    /** Writes the empty file by which a CI script tells a passed check from one that never ran. */
    void writeReceipt(SourceAnchor anchor) {
        String receipt = file + ".checked";
        try {
            Files.writeString(Path.of(receipt), "");
        } catch (IOException e) {
            diagnostics.report(
                    anchor,
                    LockProblem.LOCK_FILE,
                    receipt,
                    "written",
                    e.getClass().getSimpleName());
        }
    }

    private String name() {
        return String.valueOf(Path.of(file).getFileName());
    }
}

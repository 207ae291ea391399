package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import java.util.function.Consumer;

/** How much all logs of a cluster may store together. */
public final class Storage {

    private final long limit;
    private final Consumer<String> warnings;
    private long used;
    private boolean hasWarned;

    /**
     * Creates an empty storage.
     *
     * @param warnings is told when the storage is full, once until it has been empty again
     */
    public Storage(long limit, Consumer<String> warnings) {
        this.limit = limit;
        this.warnings = warnings;
    }

    /** How many bytes are stored. */
    public long used() {
        return used;
    }

    /** Takes room for a batch. */
    void take(int bytes) {
        if (used + bytes > limit) {
            String message =
                    "The mock is full: it stores at most " + limit + " bytes and has " + used + ", so a batch of "
                            + bytes
                            + " gets POLICY_VIOLATION. Raise maxStoredBytes (--max-stored-bytes), or delete records with"
                            + " clear() or DeleteRecords.";
            if (!hasWarned) {
                hasWarned = true;
                warnings.accept(message);
            }
            // Producers try again for ever after a storage error; this one they show at once.
            throw new Refusal(KafkaError.POLICY_VIOLATION, message);
        }
        used += bytes;
    }

    /** Takes room for what has to be stored in any case. */
    void force(int bytes) {
        used += bytes;
    }

    /** Gives room back. */
    void release(long bytes) {
        used -= bytes;
        hasWarned &= used > 0 || bytes == 0;
    }
}

package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.function.Consumer;

/** Enforces the storage limit that all logs of a cluster share. */
public final class Storage {

    private final long limit;
    private final Consumer<String> warnings;
    private long used;
    private boolean hasWarned;

    /**
     * Creates an empty storage.
     *
     * @param warnings is called when the storage is full, and not again until it has been empty
     */
    public Storage(long limit, Consumer<String> warnings) {
        this.limit = limit;
        this.warnings = warnings;
    }

    /** Returns the number of stored bytes. */
    public long used() {
        return used;
    }

    /** Reserves capacity for a batch. */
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
            // Producers keep retrying after a storage error, but report this one at once.
            throw new ApiErrorException(KafkaError.POLICY_VIOLATION, message);
        }
        used += bytes;
    }

    /** Reserves capacity even beyond the limit. */
    void force(long bytes) {
        used += bytes;
    }

    /** Releases capacity. */
    void release(long bytes) {
        used -= bytes;
        hasWarned &= used > 0 || bytes == 0;
    }
}

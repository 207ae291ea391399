package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;

/** How much all logs of a cluster may store together. */
public final class Storage {

    private final long limit;
    private long used;

    /** Room for that many bytes. */
    public Storage(long limit) {
        this.limit = limit;
    }

    /** How many bytes are stored. */
    public long used() {
        return used;
    }

    /** Takes room for a batch. */
    void take(int bytes) {
        if (used + bytes > limit) {
            // Producers try again for ever after a storage error; this one they show at once.
            throw new Refusal(
                    KafkaError.POLICY_VIOLATION,
                    "The mock stores at most " + limit + " bytes and has " + used + ". Raise the limit with "
                            + "MockBroker.builder().maxStoredBytes(..), or call reset() between tests.");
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
    }
}

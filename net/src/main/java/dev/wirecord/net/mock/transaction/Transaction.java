package dev.wirecord.net.mock.transaction;

import dev.wirecord.conversation.KafkaError;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The transactions of one transactional id, one after the other. There is no state between "ongoing" and "complete", as markers
 * are written at once.
 */
final class Transaction {

    private static final short NO_EPOCH = -1;

    /** The last epoch is for fencing alone. */
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** How things are, by the names that Kafka has for them. */
    enum State {
        EMPTY("Empty"),
        ONGOING("Ongoing"),
        COMMITTED("CompleteCommit"),
        ABORTED("CompleteAbort");

        private final String kafkaName;

        State(String kafkaName) {
            this.kafkaName = kafkaName;
        }

        String kafkaName() {
            return kafkaName;
        }
    }

    /** A partition that was written to. */
    record Part(String topic, int partition) {}

    /** What has to be told to partitions and groups when a transaction ends. */
    record Outcome(long producerId, short epoch, boolean isCommitted, Set<Part> parts, Set<String> groups) {}

    private final LongSupplier newIds;
    private final Set<Part> parts = new LinkedHashSet<>();
    private final Set<String> groups = new LinkedHashSet<>();
    private State state = State.EMPTY;
    private long producerId;
    private short epoch = NO_EPOCH;
    private short lastEpoch = NO_EPOCH;

    private int timeoutMs;
    private long startTime = -1;

    /** Begins without a transaction. */
    Transaction(LongSupplier newIds) {
        this.newIds = newIds;
        this.producerId = newIds.getAsLong();
    }

    State state() {
        return state;
    }

    long producerId() {
        return producerId;
    }

    short epoch() {
        return epoch;
    }

    int timeoutMs() {
        return timeoutMs;
    }

    /** When the last transaction began, in milliseconds since 1970; -1 when there was none. */
    long startTime() {
        return startTime;
    }

    Set<Part> parts() {
        return parts;
    }

    /**
     * Lets a producer begin, and fences the ones before it.
     *
     * @param expectedId the id that the producer has already, or -1
     * @param expectedEpoch the epoch that belongs to it
     */
    KafkaError init(long expectedId, short expectedEpoch, int newTimeoutMs) {
        boolean isRecovering = expectedId >= 0 && epoch != NO_EPOCH;
        if (isRecovering && (expectedId != producerId || (expectedEpoch != epoch && expectedEpoch != lastEpoch))) {
            return KafkaError.PRODUCER_FENCED;
        }
        boolean isRepeated = isRecovering && expectedEpoch != epoch;
        if (!isRepeated) {
            lastEpoch = isRecovering ? epoch : NO_EPOCH;
            bump();
        }
        timeoutMs = newTimeoutMs;
        startTime = -1;
        state = State.EMPTY;
        return KafkaError.NONE;
    }

    private void bump() {
        if (epoch >= LAST_EPOCH) {
            producerId = newIds.getAsLong();
            epoch = 0;
        } else {
            epoch++;
        }
    }

    KafkaError check(long id, short producerEpoch) {
        if (id != producerId) {
            return KafkaError.INVALID_PRODUCER_ID_MAPPING;
        }
        return producerEpoch == epoch ? KafkaError.NONE : KafkaError.PRODUCER_FENCED;
    }

    void add(Part part, long now) {
        begin(now);
        parts.add(part);
    }

    void add(String group, long now) {
        begin(now);
        groups.add(group);
    }

    private void begin(long now) {
        if (state != State.ONGOING) {
            state = State.ONGOING;
            startTime = now;
        }
    }

    boolean has(Part part) {
        return state == State.ONGOING && parts.contains(part);
    }

    boolean has(String group) {
        return state == State.ONGOING && groups.contains(group);
    }

    /**
     * Whether a producer may end its transaction now.
     *
     * @param bumpsEpochs whether every end takes a new epoch, as from version 5 of EndTxn on
     */
    Ending ending(long id, short producerEpoch, boolean isCommitted, boolean bumpsEpochs) {
        boolean isComplete = state == State.COMMITTED || state == State.ABORTED;
        boolean isRepeated = isComplete && (bumpsEpochs ? producerEpoch == epoch - 1 : producerEpoch == epoch);
        KafkaError error = check(id, producerEpoch);
        if (id == producerId && isRepeated) {
            return isCommitted == (state == State.COMMITTED) ? Ending.DONE : new Ending(KafkaError.INVALID_TXN_STATE);
        }
        if (error != KafkaError.NONE) {
            return new Ending(error);
        }
        // A producer that does not announce its partitions may abort without knowing whether there are any.
        return state == State.ONGOING || (bumpsEpochs && !isCommitted)
                ? Ending.NOW
                : new Ending(KafkaError.INVALID_TXN_STATE);
    }

    /** What to do with the request to end a transaction: end it if there is no error, unless that has been done. */
    record Ending(KafkaError error, boolean isDue) {
        static final Ending NOW = new Ending(KafkaError.NONE, true);
        static final Ending DONE = new Ending(KafkaError.NONE, false);

        Ending(KafkaError error) {
            this(error, false);
        }
    }

    /** Ends the transaction. */
    Outcome end(boolean isCommitted, boolean bumpsEpochs) {
        long writer = producerId;
        short markerEpoch = (short) (bumpsEpochs ? epoch + 1 : epoch);
        if (bumpsEpochs) {
            // A producer whose transaction has timed out can recover with its old epoch (KIP-588).
            lastEpoch = epoch;
            bump();
        }
        Outcome outcome = new Outcome(writer, markerEpoch, isCommitted, Set.copyOf(parts), Set.copyOf(groups));

        state = isCommitted ? State.COMMITTED : State.ABORTED;
        parts.clear();
        groups.clear();
        return outcome;
    }
}

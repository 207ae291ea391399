package dev.wirecord.net.mock.transaction;

import dev.wirecord.conversation.KafkaError;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;

/** The transaction state of one transactional id. */
final class Transaction {

    private static final short NO_EPOCH = -1;

    /** The last epoch is reserved for fencing. */
    private static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    /** The transaction states, with Kafka's names. */
    enum State {
        EMPTY("Empty"),
        ONGOING("Ongoing"),
        PREPARE_COMMIT("PrepareCommit"),
        PREPARE_ABORT("PrepareAbort"),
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

    /** A partition in the transaction. */
    record Part(String topic, int partition) {}

    /** The result of a transaction, for its partitions and groups. */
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

    /** Creates the state without an open transaction. */
    Transaction(LongSupplier newIds) {
        this.newIds = newIds;
        this.producerId = newIds.getAsLong();
    }

    State state() {
        if (isPreparing()) {
            return state == State.COMMITTED ? State.PREPARE_COMMIT : State.PREPARE_ABORT;
        }
        return state;
    }

    /** Returns whether the transaction has ended, but some of its partitions or groups still lack their marker. */
    boolean isPreparing() {
        return state != State.ONGOING && !(parts.isEmpty() && groups.isEmpty());
    }

    /** Removes a partition from the ended transaction, because it has its marker. */
    void marked(Part part) {
        parts.remove(part);
    }

    /** Removes a group from the ended transaction, because its coordinator has the marker. */
    void marked(String group) {
        groups.remove(group);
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

    /** Returns the start of the last transaction in epoch milliseconds; -1 if there was none. */
    long startTime() {
        return startTime;
    }

    Set<Part> parts() {
        return parts;
    }

    /**
     * Initializes a producer, and fences earlier ones.
     *
     * @param expectedId the producer's current id, or -1
     * @param expectedEpoch the producer's current epoch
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
     * Checks whether a producer may end its transaction.
     *
     * @param bumpsEpochs whether every transaction end bumps the epoch, as from EndTxn v5 on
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
        // A producer that does not add partitions explicitly may abort without knowing whether there are any.
        return state == State.ONGOING || (bumpsEpochs && !isCommitted)
                ? Ending.NOW
                : new Ending(KafkaError.INVALID_TXN_STATE);
    }

    /** The result of that check: an error, or whether the transaction still has to be ended. */
    record Ending(KafkaError error, boolean isDue) {
        static final Ending NOW = new Ending(KafkaError.NONE, true);
        static final Ending DONE = new Ending(KafkaError.NONE, false);

        Ending(KafkaError error) {
            this(error, false);
        }
    }

    /** Ends the transaction. It is complete when all its partitions and groups have their marker. */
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
        return outcome;
    }
}

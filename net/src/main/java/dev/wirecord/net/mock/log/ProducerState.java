package dev.wirecord.net.mock.log;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.record.RecordBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;

/** What a partition remembers of one idempotent producer: its last batches, and where its transaction began (KIP-98). */
final class ProducerState {

    /** As many as a producer may have on their way at once. */
    private static final int MOST_REMEMBERED = 5;

    private final Deque<StoredBatch> last = new ArrayDeque<>();
    private short epoch = -1;
    private int lastSequence = -1;
    private long lastTimestamp = -1;
    private int coordinatorEpoch = -1;
    private OptionalLong transactionStart = OptionalLong.empty();

    /** The stored batch that a producer sends again, because it did not get the answer. */
    Optional<StoredBatch> duplicate(RecordBatch batch) {
        return batch.producerEpoch() != epoch
                ? Optional.empty()
                : last.stream().filter(stored -> isSame(stored.batch(), batch)).findFirst();
    }

    private static boolean isSame(RecordBatch stored, RecordBatch batch) {
        return stored.baseSequence() == batch.baseSequence() && stored.lastSequence() == batch.lastSequence();
    }

    void require(RecordBatch batch) {
        requireEpoch(batch.producerEpoch());
        // The records of a producer may all have been deleted; then it goes on with any number.
        boolean isKnown = epoch >= 0;
        int expected = batch.producerEpoch() == epoch ? lastSequence + 1 & Integer.MAX_VALUE : 0;
        if (isKnown && batch.baseSequence() != expected) {
            throw new Refusal(
                    KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "base sequence of producer " + batch.producerId() + " must be " + expected + ", but was "
                            + batch.baseSequence());
        }
        if (transactionStart.isPresent() && !batch.isTransactional()) {
            throw new Refusal(
                    KafkaError.INVALID_TXN_STATE,
                    "producer " + batch.producerId()
                            + " has an ongoing transaction, so its batches must be transactional");
        }
    }

    void requireEpoch(short newEpoch) {
        if (newEpoch < epoch) {
            throw new Refusal(
                    KafkaError.INVALID_PRODUCER_EPOCH,
                    "producer epoch must be at least " + epoch + ", but was " + newEpoch);
        }
    }

    void append(RecordBatch batch, StoredBatch stored) {
        begin(batch.producerEpoch());
        lastSequence = batch.lastSequence();
        lastTimestamp = stored.maxTimestamp();
        last.add(stored);
        if (last.size() > MOST_REMEMBERED) {
            last.remove();
        }
        if (batch.isTransactional() && transactionStart.isEmpty()) {
            transactionStart = OptionalLong.of(stored.baseOffset());
        }
    }

    private void begin(short newEpoch) {
        if (newEpoch != epoch) {
            epoch = newEpoch;
            lastSequence = -1;
            last.clear();
        }
    }

    /** Ends the transaction, as a coordinator says. */
    void endTransaction(short newEpoch, int newCoordinatorEpoch, long time) {
        begin(newEpoch);
        coordinatorEpoch = newCoordinatorEpoch;
        lastTimestamp = time;
        transactionStart = OptionalLong.empty();
    }

    ActiveProducer describe(long id) {
        return new ActiveProducer(
                id, epoch, lastSequence, lastTimestamp, coordinatorEpoch, transactionStart.orElse(-1));
    }

    /** The first offset of the transaction that is open. */
    OptionalLong transactionStart() {
        return transactionStart;
    }
}

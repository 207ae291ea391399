package org.example.frontend;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.record.RecordBatch;
import java.util.*;

/** Kafka's rules for the idempotent producers of one partition. Recovery rebuilds this state from the log. */
final class Producers {
    /** An idempotent producer has at most this many batches in flight. */
    private static final int MAX_IN_FLIGHT = 5;

    private record Stored(short epoch, int baseSequence, int lastSequence, long baseOffset) {}

    private final Map<Long, Deque<Stored>> lastBatches = new HashMap<>();

    /** Returns the base offset of the batch that this one is a retry of, or empty if it is the producer's next. */
    OptionalLong check(RecordBatch batch) throws ApiException {
        Deque<Stored> batches = lastBatches.get(batch.producerId());
        if (batches == null) {
            // An unknown producer may start at any sequence number.
            return OptionalLong.empty();
        }
        Stored last = batches.getLast();
        if (batch.producerEpoch() < last.epoch()) {
            throw new ApiException(KafkaError.INVALID_PRODUCER_EPOCH, "epoch must be at least " + last.epoch());
        }
        for (Stored stored : batches) {
            if (stored.equals(describe(batch, stored.baseOffset()))) {
                return OptionalLong.of(stored.baseOffset());
            }
        }
        // Sequence numbers wrap around to 0.
        int expected = batch.producerEpoch() == last.epoch() ? (last.lastSequence() + 1) & Integer.MAX_VALUE : 0;
        if (batch.baseSequence() != expected) {
            throw new ApiException(KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER, "base sequence must be " + expected);
        }
        return OptionalLong.empty();
    }

    void add(RecordBatch batch, long baseOffset) {
        if (batch.producerId() >= 0) {
            Deque<Stored> batches = lastBatches.computeIfAbsent(batch.producerId(), id -> new ArrayDeque<>());
            batches.add(describe(batch, baseOffset));
            if (batches.size() > MAX_IN_FLIGHT) {
                batches.remove();
            }
        }
    }

    private static Stored describe(RecordBatch batch, long baseOffset) {
        return new Stored(batch.producerEpoch(), batch.baseSequence(), batch.lastSequence(), baseOffset);
    }
}

package dev.wirecord.net.mock.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The errors are those that kafka-clients get from a broker in the same cases. */
class PartitionLogTest {

    private static final LogSettings USUAL =
            new LogSettings(1000, false, false, Optional.empty(), 1000, 10, 1, false, 100, -1);

    private final Storage storage = new Storage(10_000, warning -> {});
    private final PartitionLog log = new PartitionLog(storage);

    private static Records batch(long time, int count) {
        return fill(new RecordBatchBuilder(), time, count);
    }

    private static Records numbered(int epoch, int sequence, int count) {
        return fill(new RecordBatchBuilder().producer(7, (short) epoch, sequence), 1, count);
    }

    private static Records transactional(long producer, int sequence) {
        return fill(
                new RecordBatchBuilder().producer(producer, (short) 0, sequence).transactional(true), 1, 1);
    }

    private static Records fill(RecordBatchBuilder builder, long time, int count) {
        for (int number = 0; number < count; number++) {
            builder.append(time, null, new byte[] {(byte) number});
        }
        return builder.build();
    }

    private long append(Records records) {
        return log.append(records, USUAL, 50).baseOffset();
    }

    private KafkaError rejection(Records records) {
        return assertThrows(ApiErrorException.class, () -> append(records)).error();
    }

    private KafkaError rejection(Records records, long now) {
        return assertThrows(ApiErrorException.class, () -> log.append(records, USUAL, now))
                .error();
    }

    private List<Long> read(long offset, int maxBytes) {
        List<Long> offsets = new ArrayList<>();
        for (RecordBatch batch :
                log.read(offset, maxBytes, true, false).orElseThrow().records()) {
            for (Record record : batch.requireValid()) {
                offsets.add(record.offset());
            }
        }
        return offsets;
    }

    @Test
    void recordsGetTheNextOffsets() {
        assertEquals(0, append(batch(1, 3)));
        assertEquals(3, append(batch(2, 1)));

        assertEquals(List.of(0L, 1L, 2L, 3L), read(0, 1000));
        assertEquals(List.of(0L, 1L, 2L), read(1, 1));
        assertEquals(List.of(), read(4, 1000));
        assertTrue(log.read(5, 1000, true, false).isEmpty());
    }

    @Test
    void aRepeatedBatchIsStoredOnce() {
        assertEquals(0, append(numbered(0, 0, 2)));
        assertEquals(2, append(numbered(0, 2, 1)));

        assertEquals(0, append(numbered(0, 0, 2)));

        assertEquals(3, log.endOffset());
    }

    @Test
    void deletedBatchesAreGarbageCollectedButTheirRetriesAreStillDetected() throws Exception {
        append(numbered(0, 0, 2));
        append(numbered(0, 2, 1));
        // A read of a single batch returns the stored object, and not a copy.
        WeakReference<Records> stored =
                new WeakReference<>(log.read(2, 1000, true, false).orElseThrow().records());

        log.deleteBefore(3);

        Await.until("the garbage collection of the deleted batch", () -> {
            System.gc();
            return stored.refersTo(null);
        });
        assertEquals(new Append(2, 1, 3), log.append(numbered(0, 2, 1), USUAL, 50));
        assertEquals(3, log.endOffset());
    }

    @Test
    void aProducerLeavesNoGapAndDoesNotGoBack() {
        append(numbered(1, 0, 2));

        assertEquals(KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER, rejection(numbered(1, 3, 1)));
        assertEquals(KafkaError.INVALID_PRODUCER_EPOCH, rejection(numbered(0, 2, 1)));
        assertEquals(KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER, rejection(numbered(2, 2, 1)));
        assertEquals(2, append(numbered(2, 0, 1)));
    }

    @Test
    void openTransactionsHoldBackWhoWantsCommittedRecords() {
        append(transactional(1, 0));
        append(transactional(2, 0));
        assertEquals(0, log.stableEnd());

        log.endTransaction(1, (short) 0, false, 0, 1);
        assertEquals(1, log.stableEnd());
        log.endTransaction(2, (short) 0, true, 0, 1);

        assertEquals(4, log.stableEnd());
        assertEquals(
                List.of(new AbortedTransaction(1, 0, 2)),
                log.read(0, 1000, true, true).orElseThrow().aborted());
        assertEquals(List.of(), log.read(3, 1000, true, true).orElseThrow().aborted());
    }

    @Test
    void batchesAreChecked() {
        byte[] damaged = new byte[batch(1, 1).sizeInBytes()];
        batch(1, 1).buffer().get(damaged);
        damaged[damaged.length - 1]++;
        Records two = Records.of(ByteBuffer.allocate(1000)
                .put(batch(1, 1).buffer())
                .put(batch(1, 1).buffer())
                .flip());

        assertEquals(KafkaError.CORRUPT_MESSAGE, rejection(Records.of(damaged)));
        assertEquals(KafkaError.INVALID_RECORD, rejection(two));
        assertEquals(KafkaError.INVALID_RECORD, rejection(Records.EMPTY));
        assertEquals(KafkaError.INVALID_RECORD, rejection(batch(1, 0)));
        assertEquals(KafkaError.MESSAGE_TOO_LARGE, rejection(batch(1, 200)));
        assertEquals(KafkaError.INVALID_TIMESTAMP, rejection(batch(50 + 11, 1)));
        assertEquals(KafkaError.INVALID_TIMESTAMP, rejection(batch(0, 1), 1001));
    }

    @Test
    void storageHasALimitThatRetentionMakesRoomBelow() {
        while (storage.used() < 10_000 - 900) {
            append(batch(1, 90));
        }
        ApiErrorException full = assertThrows(ApiErrorException.class, () -> {
            append(batch(1, 100));
            append(batch(1, 100));
        });
        assertEquals(KafkaError.POLICY_VIOLATION, full.error());
        assertTrue(String.valueOf(full.getMessage()).contains("10000 bytes"), full.getMessage());

        log.retain(USUAL, 101);
        assertTrue(storage.used() > 0);
        log.retain(USUAL, 102);

        assertEquals(0, storage.used());
        assertEquals(log.endOffset(), log.startOffset());
        log.append(batch(101, 90), USUAL, 102);
    }

    @Test
    void epochsEndWhereTheNextLeaderBegan() {
        append(batch(1, 3));
        log.lead(1);
        log.lead(2);
        append(batch(1, 1));

        assertEquals(new FoundOffset(3, -1, 0), log.endOfEpoch(0));
        assertEquals(new FoundOffset(3, -1, 0), log.endOfEpoch(1));
        assertEquals(new FoundOffset(4, -1, 2), log.endOfEpoch(2));
        assertEquals(FoundOffset.NONE, log.endOfEpoch(3));
        assertEquals(FoundOffset.NONE, log.endOfEpoch(-1));
    }

    @Test
    void counterAgreesWithTheDecodedRecordsWhileTheLogChanges() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            PartitionLog changing = new PartitionLog(new Storage(100_000, warning -> {}));
            CommittedCounter counter = new CommittedCounter();
            List<RecordBatchBuilder> producers = List.of(
                    new RecordBatchBuilder().producer(0, (short) 0, 0).transactional(true),
                    new RecordBatchBuilder().producer(1, (short) 0, 0).transactional(true),
                    new RecordBatchBuilder());
            for (int step = 0; step < 60; step++) {
                switch (random.nextInt(9)) {
                    case 0 -> changing.deleteBefore(random.nextLong(changing.highWatermark() + 1));
                    case 1 -> changing.holdHighWatermark(random.nextBoolean());
                    case 2, 3, 4 -> changing.endTransaction(random.nextInt(2), (short) 0, random.nextBoolean(), 0, 50);
                    default ->
                        changing.append(fill(producers.get(random.nextInt(3)), 1, random.nextInt(1, 4)), USUAL, 50);
                }
                if (random.nextBoolean()) {
                    int decoded = CommittedRecords.of(CommittedRecords.snapshot(changing))
                            .size();
                    assertEquals(decoded, counter.count(changing), "seed " + seed + ", step " + step);
                }
            }
        }
    }
}

package dev.wirecord.oracle.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.error.CorruptBatchException;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.record.Compression;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.Records;
import dev.wirecord.record.TimestampType;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the header fields that a log assigns with the result of kafka-clients' setters. */
class AssignedOffsetsTest {

    private static final long NOW = 1_800_000_000_000L;

    private final ByteBuffer log = ByteBuffer.allocate(1000);

    @ParameterizedTest
    @EnumSource
    void bytesAreThoseOfKafkasSetters(Compression compression) {
        for (int seed = 0; seed < 10; seed++) {
            byte[] bytes = KafkaBatches.write(new RandomPlans(seed).plan(2, compression, 1 + seed, 100));
            byte[] original = bytes.clone();
            ByteBuffer direct =
                    ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();
            for (Records records : List.of(Records.of(bytes), Records.viewOf(direct))) {
                compare(records.iterator().next(), original);
            }
            assertEquals(ByteBuffer.wrap(original), ByteBuffer.wrap(bytes));
        }
    }

    private static void compare(RecordBatch batch, byte[] original) {
        ByteBuffer expected = ByteBuffer.wrap(original.clone());
        MutableRecordBatch kafka =
                MemoryRecords.readableRecords(expected).batches().iterator().next();

        kafka.setLastOffset(500 + kafka.lastOffset() - kafka.baseOffset());
        assertEquals(expected, batch.withBaseOffset(500).requireValid().buffer());

        kafka.setPartitionLeaderEpoch(7);
        assertCopy(expected, target -> batch.copyTo(target, 500, 7));

        kafka.setMaxTimestamp(org.apache.kafka.common.record.TimestampType.LOG_APPEND_TIME, NOW);
        assertCopy(expected, target -> batch.copyTo(target, 500, 7, TimestampType.LOG_APPEND_TIME, NOW));

        kafka.setMaxTimestamp(org.apache.kafka.common.record.TimestampType.CREATE_TIME, NOW);
        assertCopy(expected, target -> batch.copyTo(target, 500, 7, TimestampType.CREATE_TIME, NOW));
    }

    private static void assertCopy(ByteBuffer expected, Consumer<ByteBuffer> copy) {
        int capacity = expected.remaining() + 10;
        for (ByteBuffer target : List.of(
                ByteBuffer.allocate(capacity),
                ByteBuffer.allocateDirect(capacity).order(ByteOrder.LITTLE_ENDIAN))) {
            copy.accept(target.position(3));

            assertEquals(expected, target.flip().position(3));
        }
    }

    @Test
    void withBaseOffsetDoesNotShareMemory() {
        byte[] bytes = twoRecords();
        RecordBatch stored = batch(bytes).withBaseOffset(500);
        Arrays.fill(bytes, (byte) 0);

        assertEquals(500, stored.requireValid().iterator().next().offset());
    }

    @Test
    void aNewChecksumDoesNotHideCorruption() {
        byte[] bytes = twoRecords();
        bytes[bytes.length - 2] ^= 1;

        rejected(CorruptBatchException.class, () -> batch(bytes).copyTo(log, 0, 0, TimestampType.LOG_APPEND_TIME, NOW));
    }

    @Test
    void invalidArgumentsLeaveTheTargetUnchanged() {
        RecordBatch batch = batch(twoRecords());
        RecordBatch legacy = batch(KafkaBatches.write(new RandomPlans(1).plan(1, Compression.NONE, 1, 100)));

        assertEquals(
                "baseOffset must be from 0 to 9223372036854775806, but was -1",
                rejected(IllegalArgumentException.class, () -> batch.copyTo(log, -1, 0)));
        rejected(IllegalArgumentException.class, () -> batch.copyTo(log, Long.MAX_VALUE, 0));
        assertEquals(
                "timestampType must be CREATE_TIME or LOG_APPEND_TIME, but was NONE",
                rejected(IllegalArgumentException.class, () -> batch.copyTo(log, 0, 0, TimestampType.NONE, NOW)));
        assertEquals(
                "magic must be 2 to assign offsets, but was 1",
                rejected(InvalidValueException.class, () -> legacy.copyTo(log, 0, 0)));
        rejected(BufferOverflowException.class, () -> batch.copyTo(log.slice(0, batch.sizeInBytes() - 1), 1, 0));
    }

    private String rejected(Class<? extends RuntimeException> type, Executable copy) {
        String message = String.valueOf(assertThrows(type, copy).getMessage());
        assertEquals(ByteBuffer.allocate(log.capacity()), log);
        return message;
    }

    private static byte[] twoRecords() {
        Records records = new RecordBatchBuilder()
                .append(1, null, new byte[10])
                .append(2, null, new byte[10])
                .build();
        return KafkaBatches.bytes(records.buffer());
    }

    private static RecordBatch batch(byte[] bytes) {
        return Records.of(bytes).iterator().next();
    }
}

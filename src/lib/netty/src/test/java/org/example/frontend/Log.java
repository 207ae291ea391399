package org.example.frontend;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.stream.StreamSupport;

/** One partition, in direct memory that Netty sends without a copy. Callers synchronize on it. */
final class Log {
    private static final int SEGMENT_BYTES = 4 << 20;
    private static final long RETENTION_BYTES = 512 << 20;

    private record Entry(ByteBuffer segment, int position, RecordBatch batch) {}

    private record Producer(long id, short epoch) {}

    private final TreeMap<Long, Entry> byBaseOffset = new TreeMap<>();
    private final Map<Producer, Integer> nextSequence = new HashMap<>();
    private ByteBuffer segment = ByteBuffer.allocate(0);
    private long sizeInBytes;
    long startOffset;
    long endOffset;

    /** Appends a valid batch at the end offset, unless an idempotent producer has repeated or skipped one. */
    KafkaError append(RecordBatch batch) {
        var producer = new Producer(batch.producerId(), batch.producerEpoch());
        // Sequence numbers have 31 bits and wrap around; the shift makes the sign of their difference tell the order.
        int ahead = (batch.baseSequence() - nextSequence.getOrDefault(producer, 0)) << 1;
        if (producer.id() >= 0 && ahead != 0) {
            return ahead < 0 ? KafkaError.DUPLICATE_SEQUENCE_NUMBER : KafkaError.OUT_OF_ORDER_SEQUENCE_NUMBER;
        }
        if (segment.remaining() < batch.sizeInBytes()) {
            segment = ByteBuffer.allocateDirect(Math.max(SEGMENT_BYTES, batch.sizeInBytes()));
        }
        int position = segment.position();
        batch.copyTo(segment, endOffset, /* partitionLeaderEpoch= */ 0);
        Records stored = Records.viewOf(segment.slice(position, batch.sizeInBytes()));
        byBaseOffset.put(
                endOffset, new Entry(segment, position, stored.iterator().next()));
        nextSequence.put(producer, batch.lastSequence() + 1);
        endOffset += batch.recordCount();
        sizeInBytes += batch.sizeInBytes();
        while (sizeInBytes > RETENTION_BYTES) {
            RecordBatch dropped = byBaseOffset.pollFirstEntry().getValue().batch();
            sizeInBytes -= dropped.sizeInBytes();
            startOffset = dropped.lastOffset() + 1;
        }
        return KafkaError.NONE;
    }

    /** Returns a view from an offset in range: at least one batch, and the last one may be truncated, as on a broker. */
    Records read(long offset, int maxBytes) {
        if (offset == endOffset) {
            return Records.EMPTY;
        }
        Entry first = byBaseOffset.floorEntry(offset).getValue();
        int size = Math.min(maxBytes, first.segment().position() - first.position());
        return Records.viewOf(first.segment()
                .slice(first.position(), Math.max(size, first.batch().sizeInBytes())));
    }

    /** Returns the first record whose timestamp is at or after the given one. */
    Optional<Record> find(long timestamp) {
        return byBaseOffset.values().stream()
                .filter(entry -> entry.batch().maxTimestamp() >= timestamp)
                .flatMap(entry -> StreamSupport.stream(entry.batch().spliterator(), false))
                .filter(record -> record.timestamp() >= timestamp)
                .findFirst();
    }
}

package dev.wirecord.conversation;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.record.Compression;
import dev.wirecord.record.Record;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.record.RecordHeader;
import dev.wirecord.record.Records;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Masks record values and headers with asterisks. Offsets, keys, timestamps and sizes are kept. */
final class RecordValues {

    /** The length of a batch's start up to its magic, which contains no record data. */
    private static final int HEAD = 17;

    private RecordValues() {}

    /** Returns the batches masked and uncompressed. Bytes that cannot be parsed as batches are masked entirely. */
    static ByteBuffer hide(ByteBuffer records) {
        try {
            ByteWriter out = new ByteWriter();
            Records batches = Records.of(records);
            for (RecordBatch batch : batches) {
                if (!batch.isChecksumValid()) {
                    // Rebuilding would give it a valid checksum, and a corrupt key length could expose the value.
                    hideAfterHead(batch.buffer().slice(), out);
                } else if (batch.isControl()) {
                    out.writeRaw(batch.buffer());
                } else {
                    hide(batch).writeTo(out);
                }
            }
            // Brokers truncate the last batch.
            int partial = batches.partialBytes();
            hideAfterHead(batches.buffer().slice(batches.sizeInBytes() - partial, partial), out);
            return ByteBuffer.wrap(out.toByteArray());
        } catch (KafkaCodecException e) {
            return asterisks(records.remaining());
        }
    }

    /** Masks a batch except for its head, which readers need to find the next batch. */
    private static void hideAfterHead(ByteBuffer batch, ByteWriter out) {
        int head = Math.min(batch.remaining(), HEAD);
        out.writeRaw(batch.slice(0, head));
        out.writeRaw(asterisks(batch.remaining() - head));
    }

    private static RecordBatchBuilder hide(RecordBatch batch) {
        RecordBatchBuilder hidden = RecordBatchBuilder.like(batch).compression(Compression.NONE);
        for (Record record : batch) {
            hidden.appendAt(
                    record.offset(),
                    record.timestamp(),
                    record.key(),
                    hideValue(record.value()),
                    hide(record.headers()));
        }
        return hidden;
    }

    private static List<RecordHeader> hide(List<RecordHeader> headers) {
        return headers.stream()
                .map(header -> new RecordHeader(header.key(), hideValue(header.value())))
                .toList();
    }

    private static @Nullable ByteBuffer hideValue(@Nullable ByteBuffer value) {
        return value == null ? null : asterisks(value.remaining());
    }

    static ByteBuffer asterisks(int count) {
        byte[] bytes = new byte[count];
        Arrays.fill(bytes, (byte) '*');
        return ByteBuffer.wrap(bytes);
    }
}

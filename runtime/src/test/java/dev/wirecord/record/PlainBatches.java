package dev.wirecord.record;

import java.nio.ByteBuffer;
import java.util.Random;

/** Builds uncompressed batches of several sizes for a {@link Framing} to compress. */
final class PlainBatches {

    static final int LARGE_RECORD = 900_000;

    private PlainBatches() {}

    static RecordBatch largeRecord() {
        byte[] value = new byte[LARGE_RECORD];
        Random random = new Random(1);
        for (int i = 0; i < value.length; i += 8) {
            value[i] = (byte) random.nextInt();
        }
        return new RecordBatchBuilder()
                .append(0, null, value)
                .build()
                .iterator()
                .next();
    }

    static RecordBatch plain(int count) {
        return plain(count, 0);
    }

    /** Builds an uncompressed batch whose values shrink to about a third when they are compressed. */
    static RecordBatch plain(int count, int seed) {
        Random random = new Random(seed);
        RecordBatchBuilder builder = new RecordBatchBuilder();
        for (int i = 0; i < count; i++) {
            ByteBuffer value = ByteBuffer.allocate(150);
            random.longs(5).forEach(value::putLong);
            builder.append(i, null, value.array());
        }
        return builder.build().iterator().next();
    }
}

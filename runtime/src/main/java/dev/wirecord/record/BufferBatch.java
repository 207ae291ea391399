package dev.wirecord.record;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A batch of magic 2 in a direct or read-only buffer. Only its header is copied up front, so that inspecting, verifying
 * and forwarding the batch do not copy its records.
 */
@NullMarked
final class BufferBatch extends DefaultBatch {

    private final ByteBuffer view;

    // Volatile because batches are thread-safe. Racing threads make equal copies.
    private volatile byte @Nullable [] contents;

    private BufferBatch(ByteBuffer view, int position, FieldBudget budget) {
        super(copy(view, BatchHeader.SIZE), 0, view.limit(), position, budget);
        this.view = view;
    }

    /** Returns the batch that fills {@code view}, whose length and magic have been checked. */
    static RecordBatch of(ByteBuffer view, int position, FieldBudget budget) {
        // Even the base offset and record count of a legacy message can require parsing its contents.
        return view.get(BatchHeader.MAGIC) < 2
                ? new LegacyBatch(copy(view, view.limit()), 0, view.limit(), position, budget)
                : new BufferBatch(view, position, budget);
    }

    private static byte[] copy(ByteBuffer view, int length) {
        byte[] copy = new byte[length];
        view.get(0, copy);
        return copy;
    }

    @Override
    ByteBuffer slice(int from, int length) {
        return view.slice(from, length);
    }

    @Override
    byte[] array() {
        byte[] array = contents;
        if (array == null) {
            array = copy(view, size);
            contents = array;
        }
        return array;
    }

    @Override
    long computeChecksum() {
        CRC32C crc = new CRC32C();
        crc.update(slice(BatchHeader.ATTRIBUTES, size - BatchHeader.ATTRIBUTES));
        return crc.getValue();
    }

    @Override
    RecordBatch duplicate() {
        return new BufferBatch(view, position, budget);
    }
}

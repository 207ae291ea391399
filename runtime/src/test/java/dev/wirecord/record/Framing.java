package dev.wirecord.record;

import static dev.wirecord.record.CompressedBatches.HEADER;
import static dev.wirecord.record.CompressedBatches.batch;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream;
import net.jpountz.lz4.LZ4FrameOutputStream.BLOCKSIZE;
import net.jpountz.lz4.LZ4FrameOutputStream.FLG.Bits;
import org.xerial.snappy.Snappy;
import org.xerial.snappy.SnappyOutputStream;

/** A way in which producers compress a batch, written with the compression libraries. */
enum Framing {
    SNAPPY(Compression.SNAPPY),
    SNAPPY_RAW(Compression.SNAPPY),
    LZ4(Compression.LZ4),
    LZ4_4MIB(Compression.LZ4),
    ZSTD(Compression.ZSTD),
    ZSTD_SIZED(Compression.ZSTD);

    private final Compression compression;

    Framing(Compression compression) {
        this.compression = compression;
    }

    byte[] compress(RecordBatch plain) throws IOException {
        byte[] records = new byte[plain.sizeInBytes() - HEADER];
        plain.buffer().get(HEADER, records);
        return compressRecords(records, plain.recordCount());
    }

    byte[] compressRecords(byte[] records, int count) throws IOException {
        return batch(compression, count, compress(records));
    }

    private byte[] compress(byte[] records) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        switch (this) {
            case SNAPPY -> write(records, new SnappyOutputStream(out));
            case SNAPPY_RAW -> out.write(Snappy.compress(records));
            case LZ4 -> write(records, new LZ4FrameOutputStream(out, BLOCKSIZE.SIZE_64KB));
            case LZ4_4MIB ->
                write(
                        records,
                        new LZ4FrameOutputStream(
                                out, BLOCKSIZE.SIZE_4MB, Bits.BLOCK_INDEPENDENCE, Bits.CONTENT_CHECKSUM));
            case ZSTD -> write(records, new ZstdOutputStream(out));
            case ZSTD_SIZED -> out.write(Zstd.compress(records));
        }
        return out.toByteArray();
    }

    private static void write(byte[] records, OutputStream out) throws IOException {
        try (out) {
            out.write(records);
        }
    }
}

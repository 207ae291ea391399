package dev.wirecord.explorer.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NextBatchTest {

    @ParameterizedTest
    @ValueSource(bytes = {0, 1, 2})
    void findsALargeBatchAtEveryPositionAroundTheEndOfAWindow(byte magic, @TempDir Path directory) throws IOException {
        ByteBuffer batch = MemoryRecords.withRecords(magic, 7, Compression.NONE, new SimpleRecord(1, new byte[40_000]))
                .buffer();
        Path file = directory.resolve("segment.log");
        for (int gap = 16_384 - 24; gap <= 16_384; gap++) {
            byte[] bytes = ByteBuffer.allocate(gap + batch.remaining())
                    .put(gap, batch, 0, batch.remaining())
                    .array();

            assertEquals(OptionalInt.of(gap), NextBatch.from(Files.write(file, bytes), 0, 6));
            assertEquals(
                    OptionalInt.empty(),
                    NextBatch.from(Files.write(file, Arrays.copyOf(bytes, bytes.length - 1)), 0, 6));
        }
    }
}

package org.example.frontend;

import static org.junit.jupiter.api.Assertions.*;

import dev.wirecord.record.*;
import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

class LogTest {
    private static final RecordBatch BATCH = new RecordBatchBuilder()
            .append(0, null, new byte[10])
            .build()
            .iterator()
            .next();

    private Path file;
    private byte[] written;
    private int durableSize;

    /** Writes two batches, of which only the first is committed. */
    @BeforeEach
    void write(@TempDir Path directory) throws IOException {
        file = directory.resolve("orders.log");
        try (Log log = new Log(file, batch -> {})) {
            log.append(BATCH);
            durableSize = (int) log.end().size();
            log.force(durableSize);
            log.append(BATCH);
        }
        written = Files.readAllBytes(file);
    }

    @Test
    void aTornTailIsRemovedAtAnyByte() throws IOException {
        for (int size = durableSize; size < written.length; size++) {
            byte[] cut = Arrays.copyOf(written, size);
            byte[] zeroed = Arrays.copyOf(cut, written.length + 100);
            byte[] flipped = written.clone();
            flipped[written.length - 1] ^= 1;
            // The batch ends with zeros, so zeroing only those would leave it intact.
            boolean isIntact = Arrays.equals(Arrays.copyOf(zeroed, written.length), written);
            for (byte[] torn : List.of(cut, isIntact ? flipped : zeroed)) {
                Files.write(file, torn);
                try (Log log = new Log(file, batch -> {})) {
                    assertEquals(durableSize, Files.size(file));
                    assertEquals(1, log.highWatermark());
                    assertEquals(1, log.append(BATCH));
                }
            }
        }
    }

    @Test
    void damageToCommittedRecordsStopsRecoveryAndChangesNothing() throws IOException {
        written[durableSize - 1] ^= 1;
        Files.write(file, written);

        var error = assertThrows(IOException.class, () -> new Log(file, batch -> {}));

        assertEquals(file + " is corrupt at byte 8; restore it from a backup", error.getMessage());
        assertArrayEquals(written, Files.readAllBytes(file));
    }

    @Test
    void aLogWithoutAnIndexOnlyReplays() throws IOException {
        List<Long> replayed = new ArrayList<>();
        try (Log log = new Log(file, false, batch -> replayed.add(batch.baseOffset()))) {
            assertEquals(List.of(0L, 1L), replayed);
            assertEquals(2, log.append(BATCH));
            assertEquals(0, log.entriesFrom(0).size());
        }
    }

    @Test
    void onlyCommittedBatchesAreVisible() throws IOException {
        List<Long> replayed = new ArrayList<>();
        try (Log log = new Log(file, batch -> replayed.add(batch.baseOffset()))) {
            assertEquals(List.of(0L, 1L), replayed);

            log.append(BATCH);

            assertEquals(2, log.entriesFrom(0).size());
            assertEquals(0, log.entriesFrom(2).size());
        }
    }
}

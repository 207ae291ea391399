package dev.wirecord.conversation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.support.Allocation;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamagedRecordingTest {

    private static final int HEADER = 12;
    private static final int ENTRY = 75;

    /** Builds format 1 from its specification: each entry is a ListGroups v0 request with a response. */
    private static byte[] recording(int entries) {
        String entry = "00000047 02 0000000069b2c3d4 075bcd15 000000000016e360 0000000a 31302e302e302e373a39"
                + "0000000e 0000000a0010000000000001ffff 0000000e 0000000a00000001000000000000";
        return HexFormat.of().parseHex(("8957495245434f52440d0a 01" + entry.repeat(entries)).replace(" ", ""));
    }

    private record Result(int exchanges, long position, long unreadBytes, String error) {}

    @Test
    void truncationAtEveryOffsetIsReported() {
        byte[] whole = recording(3);
        for (int length = 0; length <= whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            if (length < HEADER) {
                assertEquals(
                        length,
                        assertThrows(MalformedMessageException.class, () -> read(cut))
                                .remaining());
            } else {
                int partial = (length - HEADER) % ENTRY;
                assertEquals(new Result((length - HEADER) / ENTRY, length - partial, partial, ""), read(cut));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | -1 | entry length must be at least 33, but was -1",
                "0 | 0 | entry length must be at least 33, but was 0",
                "0 | 70 | response length must be between 0 and 13, but was 14",
                "0 | 146 | entry length 146 overlaps the next entry",
                "0 | 2147483647 | entry length 2147483647 overlaps the next entry",
                "5 | 7347000 | timestamp is out of range",
                "13 | 1000000000 | timestamp is out of range",
                "25 | 2147483647 | client address length must be between 0 and 38, but was 2147483647",
                "39 | 500000 | request length must be between 0 and 28, but was 500000",
                "57 | -2 | response length must be between 0 and 14, but was -2"
            })
    void aCorruptFieldIsReportedWithoutBufferingTheRestOfTheFile(int offset, int value, String error) {
        byte[] file = recording(10_001);
        ByteBuffer.wrap(file).putInt(HEADER + ENTRY + offset, value);

        Allocation.assertSmall(() -> assertEquals(new Result(1, HEADER + ENTRY, 10_000L * ENTRY, error), read(file)));
    }

    @Test
    void consistentLengthsBeyondTheEndAreNotAllocated() {
        byte[] file = recording(1);
        ByteBuffer.wrap(file).putInt(HEADER, Integer.MAX_VALUE).putInt(HEADER + 39, 1 << 30);

        Allocation.assertSmall(() -> assertEquals(new Result(0, HEADER, ENTRY, ""), read(file)));
    }

    @Test
    void fieldsOfLaterReleasesAreSkipped() {
        for (int extra : new int[] {1, 2, 4, 8, 13, 20_000}) {
            ByteBuffer file = ByteBuffer.allocate(HEADER + 2 * ENTRY + extra);
            file.put(recording(1)).put(new byte[extra]).put(recording(1), HEADER, ENTRY);
            file.putInt(HEADER, file.getInt(HEADER) + extra);

            assertEquals(new Result(2, file.capacity(), 0, ""), read(file.array()));
        }
    }

    @Test
    void randomCorruptionLosesNoEntrySilently() {
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            byte[] file = recording(6);
            byte[] noise = new byte[1 + random.nextInt(4)];
            random.nextBytes(noise);
            int offset = random.nextInt(6 * ENTRY - noise.length);
            ByteBuffer.wrap(file).put(HEADER + offset, noise);

            Result result = read(file);

            String context = "round " + round + ": " + result;
            assertTrue(result.exchanges() >= offset / ENTRY, context);
            assertEquals(HEADER + (long) result.exchanges() * ENTRY, result.position(), context);
            assertEquals(file.length, result.position() + result.unreadBytes(), context);
        }
    }

    private static Result read(byte[] file) {
        // Hides ByteArrayInputStream.transferTo, whose own buffer of 128 KiB on JDK 25 would count as the reader's.
        FilterInputStream in = new FilterInputStream(new ByteArrayInputStream(file)) {};
        try (RecordingReader reader = new RecordingReader(in)) {
            int count = 0;
            String error = "";
            try {
                while (reader.next().isPresent()) {
                    count++;
                }
            } catch (MalformedMessageException e) {
                error = e.reason();
                assertEquals(reader.position(), e.offset());
                assertEquals(reader.unreadBytes(), e.remaining());
            }
            assertEquals(Optional.empty(), reader.next());
            return new Result(count, reader.position(), reader.unreadBytes(), error);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

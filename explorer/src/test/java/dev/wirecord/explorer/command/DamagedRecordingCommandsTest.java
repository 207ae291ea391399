package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DamagedRecordingCommandsTest {

    private static final int HEADER = 12;
    private static final int ENTRY = 75;

    /** Builds format 1 from its specification: each entry is a ListGroups v0 request with a response. */
    private static byte[] recording(int entries) {
        String entry = "00000047 02 0000000069b2c3d4 075bcd15 000000000016e360 0000000a 31302e302e302e373a39"
                + "0000000e 0000000a0010000000000001ffff 0000000e 0000000a00000001000000000000";
        return HexFormat.of().parseHex(("8957495245434f52440d0a 01" + entry.repeat(entries)).replace(" ", ""));
    }

    @TempDir
    private Path folder;

    @Test
    void truncationAtEveryOffsetOfAnEntryIsReported() {
        for (int left = 1; left < ENTRY; left++) {
            Run run = Run.withInput(Arrays.copyOf(recording(2), HEADER + ENTRY + left), "explain")
                    .expect(0);

            assertEquals(1, run.out().lines().count());
            assertTrue(run.err().contains("truncated: reading stopped at byte 87 (" + left + " byte"), run.err());
        }
    }

    @Test
    void aRecordingWithoutACompleteEntryFails() {
        assertEquals(
                "The recording is truncated: reading stopped at byte 12 (1 byte left).\n",
                Run.withInput(Arrays.copyOf(recording(1), HEADER + 1), "explain")
                        .expect(1)
                        .err());
        for (int length = 2; length < HEADER; length++) {
            String out = Run.withInput(Arrays.copyOf(recording(0), length), "explain")
                    .expect(1)
                    .out();
            assertTrue(out.contains("corrupt header.\nReading stopped at byte 0 (" + length + " bytes left)"), out);
        }
    }

    @Test
    void everyOutputReportsTruncation() throws Exception {
        assertReported(
                Arrays.copyOf(recording(2), 157),
                0,
                "The recording is truncated: reading stopped at byte 87 (70 bytes left).");
    }

    @Test
    void everyOutputReportsCorruption() throws Exception {
        byte[] bytes = recording(2);
        bytes[HEADER + ENTRY + 5] = 0x7f;

        assertReported(
                bytes,
                1,
                "The file is corrupt, and was read up to the error: byte 87: timestamp is out of range (75 bytes left).");
    }

    private void assertReported(byte[] bytes, int exitCode, String message) throws Exception {
        String file = Files.write(folder.resolve("damaged.wirecord"), bytes).toString();
        Run text = Run.of("explain", "-f", file);
        Run json = Run.of("explain", "--json", "-f", file);
        Run site = Run.of("explain", "--site", folder.toString(), "-f", file);

        for (Run run : List.of(text, json, site)) {
            assertEquals(message + "\n", run.expect(exitCode).err());
        }
        assertTrue(text.out().contains("ListGroups v0"), text.out());
        assertEquals(text, Run.withInput(bytes, "explain"));
        assertEquals("ListGroups", json.json().get("api").textValue());
        assertTrue(Files.readString(folder.resolve("index.html")).contains(message));
        if (exitCode != 0) {
            assertTrue(Run.of("mock", "--port", "0", "--load", file)
                    .expect(exitCode)
                    .err()
                    .contains(message));
            return;
        }
        try (RunningCommand mock = RunningCommand.start("mock", "--port", "0", "--load", file)) {
            assertEquals(message, mock.await("(.*)\\s+Loaded 0"));
        }
    }

    @Test
    void aTimestampThatIsCenturiesOffStillGivesAPage() {
        byte[] bytes = recording(2);
        bytes[HEADER + 8] = 4;

        String out = Run.withInput(bytes, "explain", "--site", folder.toString())
                .expect(0)
                .out();

        assertTrue(out.startsWith("2 requests: "), out);
    }

    @Test
    void controlCharactersInACorruptAddressAreEscaped() {
        byte[] bytes = recording(1);
        bytes[HEADER + 29] = 0x1b;

        String out = Run.withInput(bytes, "explain").expect(0).out();

        assertTrue(out.contains("\\u001b0.0.0.7:9"), out);
    }
}

package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestMessages.heartbeat;
import static dev.wirecord.explorer.command.TestMessages.heartbeatResponse;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Repository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code explain} gives the same output for gzipped traffic as for the uncompressed file. */
class GzippedTrafficTest {

    private static final int HEADER = 10;
    private static final int TRAILER = 8;

    @TempDir
    private Path folder;

    private static TestCapture capture() {
        TestCapture capture = new TestCapture();
        TestCapture.Connection connection = capture.connect("app", 2);
        for (int at = 10; at < 3_000; at += 10) {
            connection.call(at, at + 1, 4, heartbeat("g", "m", at), heartbeatResponse(Errors.NONE));
        }
        return capture;
    }

    private static byte[] traffic(String kind) throws IOException {
        return kind.equals("capture")
                ? capture().bytes()
                : Files.readAllBytes(Repository.path("src/it/api/released/recordings/format2.bin"));
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }
        return compressed.toByteArray();
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static Run explain(byte[] input) {
        return Run.withInput(input, "explain");
    }

    private String file(String name, byte[] content) throws IOException {
        return Files.write(folder.resolve(name), content).toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"capture", "recording"})
    void fromAFileAndFromStandardInput(String kind) throws IOException {
        byte[] plain = traffic(kind);
        Run expected = explain(plain).expect(0);

        assertEquals(expected, explain(gzip(plain)));
        assertEquals(expected, Run.of("explain", file("traffic.gz", gzip(plain))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"capture", "recording"})
    void severalMembersWithOptionalHeaderFieldsAndPadding(String kind) throws IOException {
        byte[] plain = traffic(kind);
        byte[] first = gzip(Arrays.copyOf(plain, 5));
        // FEXTRA, FNAME and FCOMMENT of RFC 1952.
        first[3] = 4 | 8 | 16;
        byte[] members = concat(
                Arrays.copyOf(first, HEADER),
                "\2\0xyname\0comment\0".getBytes(US_ASCII),
                Arrays.copyOfRange(first, HEADER, first.length),
                gzip(new byte[0]),
                gzip(Arrays.copyOfRange(plain, 5, plain.length)),
                new byte[100]);

        assertEquals(explain(plain), explain(members));
    }

    @Test
    void rotatedFilesMayBeGzippedOrNot() throws IOException {
        TestCapture capture = capture();

        Run run = Run.of(
                "explain",
                file("kafka.pcap0", capture.bytes(65_535, 2_001, 3_000)),
                file("kafka.pcap1.gz", gzip(capture.bytes(65_535, 1_001, 2_001))),
                file("kafka.pcap2.gz", gzip(capture.bytes(65_535, 0, 1_001))),
                file("kafka.pcap3.gz", gzip(new byte[0])));

        assertEquals(explain(capture.bytes()), run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"capture", "recording"})
    void aTruncatedFileIsReadUpToItsEnd(String kind) throws IOException {
        byte[] compressed = gzip(traffic(kind));
        String complete = explain(traffic(kind)).out();

        Run withoutTrailer =
                explain(Arrays.copyOf(compressed, compressed.length - 1)).expect(0);
        Run cut = explain(Arrays.copyOf(compressed, compressed.length - TRAILER - 10))
                .expect(0);

        assertEquals(complete, withoutTrailer.out());
        assertTrue(withoutTrailer.err().contains("is truncated"), withoutTrailer.err());
        assertEquals(complete.lines().findFirst(), cut.out().lines().findFirst());
        assertTrue(cut.err().contains("is truncated"), cut.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"capture", "recording"})
    void aCorruptFileIsReadUpToTheError(String kind) throws IOException {
        byte[] compressed = gzip(traffic(kind));
        byte[] wrongChecksum = compressed.clone();
        wrongChecksum[compressed.length - TRAILER] ^= 1;
        byte[] reservedBlockType = concat(compressed, Arrays.copyOf(compressed, HEADER), new byte[] {7});
        String complete = explain(traffic(kind)).out();

        for (byte[] corrupt : new byte[][] {wrongChecksum, reservedBlockType, concat(compressed, new byte[] {1})}) {
            Run run = explain(corrupt).expect(1);

            assertEquals(complete, run.out());
            assertTrue(run.err().contains("The file is corrupt") && run.err().contains("gzip"), run.err());
        }
    }

    @Test
    void otherGzippedInputIsNotDecompressed() throws IOException {
        Run run = explain(gzip("0000000a 0012 0000 00000001 ffff".getBytes(US_ASCII)))
                .expect(1);

        assertTrue((run.out() + run.err()).contains("Decompress it first."), run.out() + run.err());
    }
}

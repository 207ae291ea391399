package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.Shop.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks {@code --prefixed} against the generated codec, with input as kcat 1.7.1 writes it. */
class PrefixedValuesTest {

    /** Has the byte 0x0a in its timestamp and in a quantity. */
    private static final byte[] SALE = Market.stored("SALE");

    private static final byte[] AT_TABLE = Market.stored("SALE_AT_TABLE");
    private static final String SALE_JSON =
            "{\"total\":19.99,\"at\":\"2026-03-01T12:00:00.250Z\",\"items\":{\"cake\":1,\"tea\":10},"
                    + "\"payment\":{\"cash\":{}}}";
    private static final String AT_TABLE_JSON =
            "{\"total\":0.50,\"at\":\"2026-03-01T12:00:00.250Z\",\"items\":{},\"payment\":{\"cash\":{}},\"table\":7}";

    private static Run run(byte[] input, String arguments, Path... files) {
        return Run.withInput(
                input,
                Stream.of(
                                Stream.of("--schemas", Market.SCHEMAS),
                                Stream.of(arguments.split(" ")),
                                Stream.of(files).map(Path::toString))
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }

    private static Run encode(String json, String options, Path... files) {
        return run(bytes(json), "encode Sale --prefixed " + options, files);
    }

    private static Run decode(byte[] input, String options) {
        return run(input, "decode --prefixed --api Sale " + options);
    }

    private static byte[] bytes(Object... parts) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Object part : parts) {
            bytes.writeBytes(
                    part instanceof Integer size
                            ? ByteBuffer.allocate(4).putInt(size).array()
                            : part instanceof byte[] raw ? raw : part.toString().getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    private static String hexLine(byte[] bytes) {
        return HexFormat.of().formatHex(bytes) + "\n";
    }

    @Test
    void encodeWritesTheBytesOfTheSerde() {
        String unsorted = SALE_JSON.replace("\"cake\":1,\"tea\":10", "\n\"tea\":10,\n\"cake\":1");

        assertEquals(
                hexLine(SALE) + hexLine(AT_TABLE),
                encode(unsorted + "\r\n" + AT_TABLE_JSON + "\n", "").expect(0).out());
    }

    @ParameterizedTest
    @CsvSource({"0+, 0000", "0-0, 0000", "1+, 0001", "1, 0001", "latest, 0001"})
    void theVersionMayBeARange(String version, String prefix) {
        assertEquals(prefix, encode(SALE_JSON, "-v " + version).expect(0).out().substring(0, 4));
    }

    @Test
    void encodeAcceptsTheLinesOfTheConsoleFormatter() {
        String versioned = "{\"_version\":1," + SALE_JSON.substring(1);
        String unreadable = "{\"_error\":\"unsupported version\",\"_base64\":\"e30=\"}";

        assertEquals(
                encode(SALE_JSON, "-v 1").expect(0).out() + "7b7d\n",
                encode(versioned + "\n" + unreadable, "").expect(0).out());
        assertEquals(hexLine(SALE), encode(versioned, "-v 0-0").expect(0).out());
        assertContains(
                encode(versioned.replace(":1,\"total", ":7,\"total"), "")
                        .expect(1)
                        .err(),
                "_version must be in 0-1, but was 7");
        assertContains(encode("{\"_base64\":7}", "").expect(1).err(), "_base64 must be a string");
        assertContains(
                encode("{\"key\":\"k\",\"value\":" + versioned + "}", "")
                        .expect(1)
                        .err(),
                "jq .value");
    }

    @Test
    void encodeWritesRawValuesForAProducer() {
        ByteArrayOutputStream raw = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(raw));
        try {
            assertEquals(
                    "",
                    encode(SALE_JSON + AT_TABLE_JSON, "--delimiter @\\x45\\n")
                            .expect(0)
                            .err());
            assertContains(encode(SALE_JSON, "--binary").expect(0).err(), "newline byte");
        } finally {
            System.setOut(before);
        }

        assertArrayEquals(bytes(SALE, "@E\n", AT_TABLE, "@E\n", SALE), raw.toByteArray());
    }

    @Test
    void encodeWritesNothingIfAProducerWouldGetABadValue(@TempDir Path directory) {
        Path file = directory.resolve("out");

        assertContains(encode(SALE_JSON, "--delimiter \\n -o", file).expect(1).err(), "value 1 contains the delimiter");
        // The value ends with a zero byte, which the delimiter continues.
        assertContains(
                encode(SALE_JSON, "--delimiter " + "\\x00".repeat(9) + " -o", file)
                        .expect(1)
                        .err(),
                "contains the delimiter");
        assertContains(
                encode(SALE_JSON + "\n\n" + SALE_JSON.replace("total", "totl"), "--delimiter @END@ -o", file)
                        .expect(1)
                        .err(),
                "starts on line 3",
                "totl");
        assertContains(
                encode(SALE_JSON + "\n{\"a\\", "--delimiter @END@ -o", file)
                        .expect(1)
                        .err(),
                "starts on line 2");
        assertContains(
                encode(SALE_JSON + "\nnull\n", "--delimiter @END@ -o", file)
                        .expect(1)
                        .err(),
                "line 2: null is a tombstone");
        assertContains(encode(SALE_JSON + SALE_JSON, "-o", file).expect(1).err(), "requires --delimiter");
        assertContains(encode(AT_TABLE_JSON, "-v 0-0 -o", file).expect(1).err(), "table");
        assertContains(encode("", "-o", file).expect(1).err(), "empty");
        assertContains(encode("", "pom.xml").expect(1).err(), "read it with -f pom.xml");
        assertFalse(Files.exists(file));
    }

    @Test
    void decodeReadsTheDefaultOutputOfKcat() {
        assertEquals(SALE_JSON + "\n", decode(SALE, "--readable").expect(0).out());
        assertEquals("", decode(new byte[0], "").expect(0).out());
        assertEquals(
                List.of("null", SALE_JSON, "null", AT_TABLE_JSON),
                decode(bytes("\n", SALE, "\nNULL\n", AT_TABLE, "\n"), "--readable")
                        .expect(0)
                        .out()
                        .lines()
                        .toList());
    }

    @Test
    void decodeStopsAtAMalformedValueWithoutASize() {
        Run run = decode(bytes(SALE, "\n", AT_TABLE, "?\n", SALE, "\n"), "--readable")
                .expect(1);

        assertEquals(SALE_JSON + "\n", run.out());
        assertContains(run.err(), "value 2: ", "--sized");
    }

    @Test
    void decodeSkipsMalformedValuesWithASize() {
        Run run = decode(bytes(SALE.length, SALE, -1, 0, 4, "text", AT_TABLE.length, AT_TABLE), "--sized --readable")
                .expect(1);

        assertEquals(
                List.of(SALE_JSON, "null", AT_TABLE_JSON), run.out().lines().toList());
        assertContains(
                run.err(), "value 3: byte 0: expected the int16 version prefix", "value 4: Sale: unsupported version");
        assertContains(decode(bytes(99, SALE), "--sized").expect(1).err(), "ends after", "of its 99 bytes");
        assertContains(decode(bytes(-2), "--sized").expect(1).err(), "size must be from -1");
    }

    @Test
    void decodeReadsWhatEncodePrints() {
        String hex = encode(SALE_JSON + AT_TABLE_JSON, "").expect(0).out();

        assertEquals(
                SALE_JSON + "\n" + AT_TABLE_JSON + "\n",
                decode(bytes(hex), "--readable").expect(0).out());
        assertContains(decode(SALE, "").expect(0).out(), "{\"total\":{\"scale\":2,\"unscaled\":\"B88=\"}");
    }

    @Test
    void readableJsonReadsBackToEqualBytes() {
        byte[] stored = Market.stored("EVERYTHING");
        byte[] body = Arrays.copyOfRange(stored, 2, stored.length);
        String line = run(stored, "decode --prefixed --readable -a Everything")
                .expect(0)
                .out();
        String indented =
                run(body, "decode -b --readable -a Everything -v 0").expect(0).out();

        assertContains(indented, "\"price\": 19.99", "\"tip\": -0.50", "\"status\": \"PAID\"");
        assertEquals(
                hexLine(stored),
                run(bytes(line), "encode Everything --prefixed").expect(0).out());
        assertEquals(
                hexLine(body),
                run(bytes(indented), "encode Everything -v 0").expect(0).out());
    }

    @Test
    void fieldsOfANewerWriterAreKept() {
        byte[] newer = bytes(Arrays.copyOf(SALE, SALE.length - 1), new byte[] {1, 5, 1, 42});

        assertEquals(
                hexLine(newer),
                encode(decode(newer, "").expect(0).out(), "").expect(0).out());
        assertEquals(
                hexLine(newer),
                encode(decode(newer, "--readable").expect(0).out(), "")
                        .expect(0)
                        .out());
    }

    @Test
    void explainReadsOneValue(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("value.bin"), AT_TABLE);

        assertContains(
                run(bytes(SALE, "\n"), "explain --prefixed -a Sale").expect(0).out(), "Sale v0", "= 19.99", "newline");
        assertContains(run(SALE, "explain --prefixed -a Sale", file).expect(0).out(), "Sale v1", "= 0.50");
        assertContains(run(bytes("\n"), "explain --prefixed -a Sale").expect(1).err(), "tombstone");
        assertContains(run(SALE, "explain --prefixed -a Sale 0009").expect(1).err(), "the data has version 9");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            decode --prefixed                         | --prefixed requires --api
            decode --prefixed -a Sale -v 0            | the prefix has the version
            decode --sized                            | --sized requires --prefixed
            decode --readable --records-size          | cannot be combined
            encode Sale --delimiter x                 | --delimiter requires --prefixed
            encode Sale --prefixed --delimiter \\q     | supports only the escapes
            encode Sale --prefixed --frame            | cannot be combined with --frame
            encode Sale --prefixed -v x+              | a range such as 1+
            encode Sale --prefixed -v 2+              | does not support the version range 2+
            """)
    void conflictingOptionsAreUsageErrors(String arguments, String error) {
        assertContains(run(bytes(SALE_JSON), arguments).expect(2).err(), error);
    }

    @Test
    void theDefaultRangeOfAnEventStartsAtVersion1(@TempDir Path directory) throws IOException {
        assertEquals("000100\n", encodeEvent(directory, "0-2").expect(0).out());
        assertContains(encodeEvent(directory, "2").expect(2).err(), "Specify a range such as 2+ with --version");
    }

    private static Run encodeEvent(Path directory, String versions) throws IOException {
        Files.writeString(directory.resolve("Ping.json"), """
                {"type": "data", "name": "Ping", "flexibleVersions": "0+", "fields": [],
                 // [wirecord: event]
                 "validVersions": "%s"}
                """.formatted(versions));
        return Run.withInput(bytes("{}"), "--schemas", directory.toString(), "encode", "Ping", "--prefixed");
    }
}

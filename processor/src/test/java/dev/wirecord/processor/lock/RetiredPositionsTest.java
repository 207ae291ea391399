package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.MessageCodec;
import java.io.IOException;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests untagged retired fields: the codec skips the stored value and writes the default at its position. */
@Tag("slow")
class RetiredPositionsTest extends OrderFixture {

    private static final String RETIRED = "[LockBytesChange] Retired.fax is retired, so it is written as its default";
    private static final String RETIRED_AS_NULL =
            "[LockBytesChange] Retired.fax is retired, so released programs read it as null";
    private static final String TYPES = """
            record Part(@(defaultValue = "9") byte a, List<Inner> b, @(tag = 0) int c) {}
            record Inner(@(nullable = "0+") Leaf leaf) {}
            record Leaf(String text) {}
            enum S { #1 A, #2 B }
            """;

    private static String retired(String components) {
        return "@KafkaRetired record Retired(" + components + ") {}";
    }

    @Test
    void eventHasTheSpecifiedBytes() throws Exception {
        release(event("int id, String fax, int count", ""));
        MessageCodec<Object> codec =
                release(event("int id, int count", retired(CONFIRMED + "@(after = 'id') String fax")));

        assertEquals(
                "Order[id=7, count=2]",
                read(codec, "0001 00000007 0235 00000002 00").toString());
        assertRewrites(codec, "0001 00000007 0235 00000002 00", "0001 00000007 00 00000002 00");
        assertLockContains("  Id int32 1+\n  Fax string 1+ nullable 1+ retired default null\n  Count int32 1+\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "                                         | long        | 0000000000000005   | 0000000000000000",
                ", defaultValue = 'ab'                    | String      | 0235               | 036162",
                ", flexible = 'none'                      | byte[]      | 0000000135         | 00000000",
                ", nullable = '0+', defaultValue = 'null' | byte[]      | 0235               | 00",
                ", type = WireType.RECORDS                | ByteBuffer  | 01                 | 01",
                "                                         | Set<String> | 03 0261 0262       | 01",
                "                                         | OptionalInt | 01 00000005 00     | ff",
                ", nullable = '0+'                        | BigDecimal  | ff                 | 01 00000000 01 00",
                ", defaultValue = 'B'                     | S           | 01                 | 02",
                "                                         | Part        | 01 03 ff00 01023500 00 01000400000001 | 09 01 00",
            })
    void skipsAndWritesEachKindOfField(String attributes, String type, String stored, String written) throws Exception {
        String field = "@(name = 'Fax'" + (attributes == null ? "" : attributes) + ") " + type + " fax";
        MessageCodec<Object> old = release(order("0", "byte id, " + field + ", byte count", TYPES));
        MessageCodec<Object> codec = release(
                order("0", "byte id, byte count", TYPES + retired(field.replace("name = 'Fax'", "after = 'id'"))),
                field.contains("'null'") ? RETIRED_AS_NULL : RETIRED);

        assertRewrites(old, "0000 07" + stored + "02 00", "0000 07" + stored + "02 00");
        assertRewrites(codec, "0000 07" + stored + "02 00", "0000 07" + written + "02 00");
        assertRewrites(old, "0000 07" + written + "02 00", "0000 07" + written + "02 00");
    }

    @Test
    void theConstantThatIsWrittenKeepsItsCode() throws Exception {
        String retired = retired("@(after = 'id', defaultValue = 'B') S fax");
        release(order("0", "byte id, @(defaultValue = 'B') S fax", "enum S { #1 A, #2 B }"));
        release(order("0", "byte id", "enum S { #1 A, #2 B }" + retired), RETIRED);

        assertRejected(
                "is locked with code 2, but has code 1",
                clean(),
                order("0", "byte id", "enum S { #2 A, #1 B }" + retired));
        release(order("0", "byte id", "enum S { #2 B, #3 C }" + retired));
    }

    @Test
    void followsTheVersionsOfEachRetiredField() throws Exception {
        String attributes = "DATA, versions = \"0-2\", flexible = \"2+\"";
        String fields = """
                @(after = 'b', versions = '0+', tagged = '2+', tag = 0) byte c,
                @(after = '', versions = '0') String a,
                @(after = 'a', versions = '1+') List<Byte> b""";
        MessageCodec<Object> codec = release(
                withAnnotation("@KafkaMessage(type = MessageType." + attributes + ")", "byte id", retired(fields)));

        assertRewrites(codec, "0000 000135 05 07", "0000 0000 00 07");
        assertRewrites(codec, "0001 0000000104 05 07", "0001 00000000 00 07");
        assertRewrites(codec, "0002 0204 07 01000105", "0002 01 07 00");
    }

    @Test
    void worksInWideRecordsAndInListElements() throws Exception {
        String wide = IntStream.range(0, 60).mapToObj(i -> "byte b" + i).collect(Collectors.joining(", "));
        String nested = retired("@(after = 'b30') List<Line> old") + "record Line(byte toSkip0) { "
                + retired("@(after = '', mapKey = true) byte key, @(after = 'key') List<Leaf> leaves") + " }";
        MessageCodec<Object> codec = release(order("0", wide + ", List<Line> lines", nested + TYPES));

        String line = "02 05 02023500 07 00";
        assertRewrites(
                codec,
                "0000" + "01".repeat(31) + line + "02".repeat(29) + line + "00",
                "0000" + "01".repeat(31) + "01" + "02".repeat(29) + "02 00 01 07 00" + "00");
    }

    @Test
    void keepsPositionTypeAndDefaultLocked() throws IOException {
        release(order("0", "int id, int fax, int count", ""));
        assertRejected("[LockFieldMoved]", clean(), retiring("@(after = 'count') int fax"));
        assertRejected("The type of Retired.fax", clean(), retiring("@(after = 'id') long fax"));
        release(retiring("@(after = 'id') int fax"), RETIRED);

        assertRejected("The default of Retired.fax", clean(), retiring("@(after = 'id', defaultValue = '1') int fax"));
        assertRejected("[LockFieldGone]", clean(), order("0", "int id, int count", ""));
        assertRejected(
                "[LockTagReused] phone has the position of Fax",
                clean(),
                order("0", "int id, int phone, int count", ""));
        release(order("0", "int id, int fax, int count", ""), "[LockTagRestored] fax takes back its retired position");
    }

    @Test
    void newTagCanReuseTheComponentName() throws Exception {
        release(order("0", "byte id, byte fax, TaggedFields rest", ""));
        MessageCodec<Object> codec = release(
                order(
                        "0",
                        "byte id, @(tag = 0) long fax, TaggedFields rest",
                        retired("@(after = 'id', name = 'OldFax') byte fax")),
                RETIRED,
                "[LockRenamed] Field Fax is now OldFax");

        assertRewrites(codec, "0000 07 05 00", "0000 07 00 00");
    }

    private static JavaFileObject retiring(String component) {
        return order("0", "int id, int count", retired(component));
    }

    /** Reads a value, and expects these bytes when it is written in the same version. */
    private static void assertRewrites(MessageCodec<Object> codec, String stored, String expected) {
        int version = Integer.parseInt(stored.substring(0, 4), 16);
        assertEquals(
                expected.replace(" ", ""),
                HexFormat.of().formatHex(codec.encodeWithVersion(read(codec, stored), version)));
    }
}

package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the migration from lock formats 1 and 2 to format 5. */
class LockFormatTest extends OrderFixture {

    private static final String ORDER = """
            shop.Order: data, versions 0, flexible 0+
              Labels []string 0+
              Rate float64 0+
              Time struct 0+ as local-date-time
                Seconds int64 0+
                Nanos int32 0+
              Tip int32 0+ tag 0
            """;

    private static final String OTHER = """
            shop.Other: data, versions 0, flexible none
              Ids []int32 0+
            """;

    private static final String COMPONENTS = "Set<String> labels, float rate, Time time, TaggedFields rest";
    private static final String NESTED =
            "record Time(long seconds, int nanos) {} @KafkaRetired record Retired(@(tag = 0) int tip) {}";
    private static final JavaFileObject SOURCE = order("0", COMPONENTS, NESTED);

    @Test
    void checkModeAcceptsFormat1AndLeavesIt() throws IOException {
        Files.writeString(lock(), ORDER);

        assertCompiles(clean("-Awirecord.lock.mode=check"), SOURCE);

        assertEquals(ORDER, Files.readString(lock()));
        assertRejected("[LockOutOfDate]", clean("-Awirecord.lock.mode=check"), order("0-1", COMPONENTS, NESTED));
    }

    @Test
    void updateModeAddsTheFactsAndThenChecksThem() throws IOException {
        Files.writeString(lock(), ORDER);

        release(SOURCE);

        assertLockContains("""
                format 5

                shop.Order: data, versions 0, flexible 0+, keeps-tags
                  Labels []string 0+ set
                  Rate float64 0+ as float32
                  Time struct 0+ plain as local-date-time
                    Seconds int64 0+
                    Nanos int32 0+
                  Tip int32 0+ tag 0 retired
                """);
        assertRejected("[LockJavaType]", clean(), order("0", COMPONENTS.replace("Set", "List"), NESTED));
    }

    @Test
    void checkModeAcceptsFormat2AndUpdateModeMigratesIt() throws IOException {
        String released = "format 2\n\n" + OTHER.replace("[]int32 0+", "[]int32 0+ set");
        JavaFileObject other = declare("shop.Other", "DATA, versions = \"0\"", "java.util.Set<Integer> ids");
        Files.writeString(lock(), released);

        assertCompiles(clean("-Awirecord.lock.mode=check"), other);
        assertEquals(released, Files.readString(lock()));

        assertCompiles(clean(), other);
        // The first hash is that of sha256sum for "{[]int32 0+ -1 none none null  {}}", and must never change.
        assertEquals("""
                format 5

                shop.Other: data, versions 0, flexible none
                  hash 761a00ed-bb0519de
                  Ids []int32 0+ set
                """, Files.readString(lock()).replaceFirst("#.*\n", ""));
    }

    @Test
    void aBlockOutsideAnIncrementalBuildMigratesLater() throws IOException {
        JavaFileObject other = declare("shop.Other", "DATA, versions = \"0\"", "java.util.Set<Integer> ids");
        Workspace incremental = clean();
        assertCompiles(incremental, SOURCE, other);
        Files.writeString(lock(), ORDER + OTHER);

        assertCompiles(incremental, SOURCE);
        assertLockContains("shop.Other: data, versions 0, flexible none, format 1\n  Ids []int32 0+\n");
        assertCompiles(clean("-Awirecord.lock.mode=check"), SOURCE, other);

        assertCompiles(incremental, other);
        assertLockContains("shop.Other: data, versions 0, flexible none\n  Ids []int32 0+ set\n");
    }

    @Test
    void factsWithoutTheFormatLineAreAnError() throws IOException {
        release(SOURCE);
        Files.writeString(lock(), lockText().replace("format 5\n", ""));

        assertRejected("[LockUnreadable]", clean(), SOURCE);
    }

    @Test
    void aBlockThatIsMovedIntoAnEmptyFileKeepsItsFactsAndValues() throws IOException {
        MessageCodec<Object> old = release(SOURCE);
        String complete = Files.readString(lock());
        Files.writeString(lock(), complete.substring(complete.indexOf("shop.Order")));

        assertRejected("[LockJavaType]", clean(), order("0", COMPONENTS.replace("Set", "List"), NESTED));
        assertCompiles(clean("-Awirecord.lock.mode=check"), SOURCE);
        MessageCodec<Object> moved = release(SOURCE);

        assertEquals(complete, Files.readString(lock()));
        String stored = "0000 020261 3ff8000000000000 00000000000000010000000200 00";
        assertTrue(
                read(moved, stored).toString().startsWith("Order[labels=[a], rate=1.5, time=Time[seconds=1, nanos=2]"));
        assertEquals(read(old, stored).toString(), read(moved, stored).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "format 2\n"})
    void aBlockThatIsMovedIntoAnEarlierFormatLeavesTheOtherBlocksAsTheyAre(String format) throws IOException {
        release(SOURCE);
        String complete = Files.readString(lock());
        String other = format.isEmpty() ? OTHER : OTHER.replace("[]int32 0+", "[]int32 0+ set");
        Files.writeString(lock(), format + other + complete.substring(complete.indexOf("shop.Order")));

        assertCompiles(
                clean("-Awirecord.lock.mode=check"),
                SOURCE,
                declare("shop.Other", "DATA, versions = \"0\"", "java.util.Set<Integer> ids"));
    }

    @Test
    void aDefaultWithLineSeparatorsIsReadBackExactly() throws IOException {
        // All line terminators of Unicode, and the three more that Python's splitlines() has.
        String separators = "\\n \\13 \\f \\r \\34 \\35 \\36 \\u0085 \\u2028 \\u2029";
        String component = "@(tag = 0, defaultValue = '%s') String text";

        edit(order("0", component.formatted(separators), ""));

        assertRejected(
                "[LockFieldChanged]", clean(), order("0", component.formatted(separators.replace("2029", "2028")), ""));
    }

    @Test
    void aLicenceHeaderStaysOnlyUntilAnEditIsRecorded() throws IOException {
        edit(order("0", "int id", ""));
        Files.writeString(lock(), "# Copyright\n" + Files.readString(lock()));

        edit(order("0", "int id", ""));
        assertLockContains("# Copyright");

        edit(order("0-1", "int id", ""), VERSION_NEW);
        assertFalse(lockText().contains("Copyright"), lockText());
    }

    @Test
    void aLaterFormatIsAnError() throws IOException {
        release(SOURCE);
        editLock("format 5\n", "format 6\n");

        assertRejected("[LockFormat] Line 2 of wire.lock declares format 6", clean(), SOURCE);
    }
}

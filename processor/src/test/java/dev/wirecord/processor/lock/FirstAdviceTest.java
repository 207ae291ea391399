package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pastes the first advice of a lock error into a class by position, and reads what the earlier release has stored. */
@Tag("slow")
class FirstAdviceTest extends LockFixture {

    private static final Pattern ANNOTATION = Pattern.compile("`(@KafkaField\\([^`]*\\)) ");
    private static final byte[] NO_FIELDS = {0};

    private static JavaFileObject order(String members) {
        return source("shop.Order", """
                @KafkaEvent(byName = false) public class Order {
                    static final long LIMIT = 60 * 1000;
                    public enum Speed { SLOW, FAST }
                    public TaggedFields unknown;
                    %s
                }
                """.formatted(members));
    }

    private String firstAdvice(String members) throws IOException {
        String log = clean().compile(order(members));
        Matcher advice = ANNOTATION.matcher(log.substring(Math.max(0, log.indexOf("[LockFieldNew]"))));
        assertTrue(advice.find(), log);
        return advice.group(1);
    }

    private static String read(Workspace release, byte[] stored, String field) throws ReflectiveOperationException {
        Object order =
                CodecRegistry.load(release.classLoader()).codec("Order").at(1).decode(stored);
        return String.valueOf(order.getClass().getField(field).get(order));
    }

    @Test
    void aNewFieldIsAdvisedTheTagOfItsName() throws IOException {
        assertCompiles(clean(), order("@KafkaField(tag = 0) public String coupon;"));

        // zlib's CRC-32 of "phone" gives this tag, whatever other fields a copy of the class has.
        assertEquals(
                "@KafkaField(tag = 1660893)",
                firstAdvice("@KafkaField(tag = 0) public String coupon; public String phone;"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            boolean | true         | true
            int     | -1           | -1
            long    | LIMIT        | 60000
            float   | 1.5f         | 1.5
            Integer | 3            | 3
            Boolean | Boolean.TRUE | true
            String  | "a b"        | a b
            Speed   | Speed.FAST   | FAST
            """)
    void oldValuesReadAConstantInitializer(String type, String initializer, String expected) throws Exception {
        assertCompiles(clean(), order(""));
        String field = " public " + type + " added = " + initializer + ";";

        Workspace advised = clean();
        assertCompiles(advised, order(firstAdvice(field) + field));
        assertEquals(expected, read(advised, NO_FIELDS, "added"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            boolean added = true           | false for all values without it, in place of its initializer. To read
            long added = System.nanoTime() | 0 for all values without it, in place of its initializer. If the
            String added = "web"           | null for all values without it, in place of its initializer. To read
            String added = "null"          | null for all values without it, in place of its initializer. If the
            """)
    void anInitializerThatIsOverwrittenIsAnError(String field, String error) throws IOException {
        assertCompiles(clean(), order(""));

        assertRejected(
                "[LockInitializerLost] added is new, so decoding would set it to " + error,
                clean(),
                order("@KafkaField(tag = 0) public " + field + ";"));
    }

    @Test
    void aFieldWithoutAnInitializerGetsNoNote() throws IOException {
        assertCompiles(clean(), order(""));

        assertCompiles(clean(), order("""
                @KafkaField(tag = 0) public String a;
                @KafkaField(tag = 1) public int b;
                @KafkaField(tag = 2) public String c = null;
                @KafkaField(tag = 3) public double d = 0;
                """));
    }

    @Test
    void theInitializerOfACompiledClassIsUnknown() throws IOException {
        JavaFileObject event = source(
                "shop.Order",
                "@KafkaEvent(byName = false) public class Order extends lib.Base { public TaggedFields unknown; }");
        assertCompiles(clean(), source("lib.Base", "public class Base {}"), event);
        Workspace library = new Workspace(Files.createDirectory(folder.resolve("library")));
        assertCompiles(library, source("lib.Base", "public class Base { @KafkaField(tag = 0) public int count; }"));

        assertNotes(List.of("[LockInitializer]"), clean().with(library), event);
    }

    @Test
    void aRenamedFieldKeepsItsStoredValue() throws Exception {
        assertCompiles(clean(), order("public byte total;"));
        String renamed = " public byte grandTotal;";

        Workspace advised = clean();
        assertCompiles(advised, order(firstAdvice(renamed) + renamed));
        assertEquals("7", read(advised, new byte[] {7, 0}, "grandTotal"));
    }

    @Test
    void aRemovalStillOffersTheNameAfterTheNewFieldGotATag() throws IOException {
        assertCompiles(clean(), order("public Long total;"));

        assertRejected(
                "in version 1. If it was renamed, write `@KafkaField(name = \"Total\")`",
                clean(),
                order("@KafkaField(tag = 0) public Long grandTotal;"));
    }

    @Test
    void aWidenedResponseFieldMustStillBeSet() throws IOException {
        String attributes = "RESPONSE, apiKey = 1100, versions = \"0\"";
        assertCompiles(clean(), declare("shop.SizeResponse", attributes, "int bytes"));

        assertRejected(
                "The handler must keep setting bytes, because old clients get only that field",
                clean(),
                declare("shop.SizeResponse", attributes, "long bytes"));
    }
}

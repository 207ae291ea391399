package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A field may repeat the flexible versions of its message, which does not change its bytes. */
@Tag("slow")
class RepeatedFlexibleTest extends OrderFixture {

    private static final String MESSAGE = "@KafkaMessage(type = MessageType.DATA, versions = '0-4', flexible = '3+')";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            versions = '0+'         | 3+   | long
            versions = '4+'         | 3+   | List<String>
            versions = '4+'         | 4+   | Line
            versions = '1-3'        | 3    | Map<String, Line>
            versions = '0-2'        | none | int[]
            tag = 0, tagged = '4+'  | 4+   | int
            nullable = '0+'         | 3+   | Long
            type = WireType.INT8    | 3+   | byte[]
            type = WireType.RECORDS | 3+   | ByteBuffer
            """)
    void repeatedRangeIsDiscarded(String attributes, String range, String type) throws IOException {
        assertEquals(
                lockAndSchema(MESSAGE, "@(%s) %s a".formatted(attributes, type)),
                lockAndSchema(MESSAGE, "@(%s, flexible = '%s') %s a".formatted(attributes, range, type)));
    }

    @Test
    void eventDiscardsItToo() throws IOException {
        assertEquals(
                lockAndSchema("@KafkaEvent(byName = false)", "Long a"),
                lockAndSchema("@KafkaEvent(byName = false)", "@(flexible = '0+') Long a"));
    }

    @Test
    void stringsAndBytesKeepTheirRange() throws IOException {
        String files =
                lockAndSchema(MESSAGE, "@(flexible = '3+') String a, @(versions = '4+', flexible = '4+') byte[] b");

        assertLockContains("  A string 0+ flexible 3+\n  B bytes 4+ flexible 4+\n");
        assertTrue(files.contains("\"flexibleVersions\": \"4+\""), files);
    }

    @ParameterizedTest
    @CsvSource({"String, 0+, 3+", "byte[], 4+, 4+", "String, 0-2, none"})
    void theLockAcceptsAddingAndRemovingTheRange(String type, String versions, String range) throws IOException {
        String plain = "@(versions = '%s') %s ".formatted(versions, type);
        String repeated = plain.replace(")", ", flexible = '" + range + "')");
        edit(withAnnotation(MESSAGE, plain + "a", ""));
        String original = lockText();

        edit(withAnnotation(MESSAGE, repeated + "a", ""));
        edit(withAnnotation(MESSAGE, plain + "a", ""));

        assertEquals(original, lockText());
        edit(withAnnotation(MESSAGE, repeated.replace(")", ", name = 'A')") + "renamed", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4+", "3", "none"})
    void theLockRejectsANarrowerRange(String range) throws IOException {
        edit(withAnnotation(MESSAGE, "String a", ""));

        assertRejected(
                "[LockFieldChanged] The flexible override of a",
                clean(),
                withAnnotation(MESSAGE, "@(flexible = '" + range + "') String a", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0+", "4+", "3-4", "none"})
    void otherRangesAreRejected(String range) throws IOException {
        assertRejected(
                "[FlexibleOverrideType]", clean(), withAnnotation(MESSAGE, "@(flexible = '" + range + "') long a", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@KafkaStruct"})
    void sharedRecordIsCheckedForEachMessage(String annotation) throws IOException {
        JavaFileObject line =
                source("shop.Line", annotation + " public record Line(@KafkaField(flexible = \"3+\") byte id) {}");
        JavaFileObject order = withAnnotation(MESSAGE, "Line line", "");
        JavaFileObject refund = declare("shop.Refund", "DATA, versions = \"0-4\", flexible = \"2+\"", "Line line");
        Workspace workspace = clean();

        assertCompiles(workspace, line, order);
        assertEquals(
                "Order[line=Line[id=7]]",
                read(codec(workspace), "0003 07 00 00").toString());
        assertRejected("[FlexibleOverrideType]", clean(), line, order, refund);
    }

    @Test
    void adviceThatChangesTheVersionsOmitsTheRange() throws IOException {
        edit(withAnnotation(MESSAGE, "int id", ""));

        assertRejected(
                "`@KafkaField(versions = \"5+\") long a`",
                clean(),
                withAnnotation(MESSAGE, "int id, @(versions = '4+', flexible = '4+') long a", ""));
    }

    private String lockAndSchema(String annotation, String components) throws IOException {
        Files.deleteIfExists(lock());
        Path schemas = Files.createTempDirectory(folder, "schemas");
        assertCompiles(
                clean("-Awirecord.export=" + schemas),
                withAnnotation(annotation, components, "record Line(int id) {}"));
        return Files.readString(lock()) + Files.readString(schemas.resolve("Order.json"));
    }
}

package dev.wirecord.processor.problem;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.testing.compile.Compilation;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Compilations;
import dev.wirecord.processor.fixture.CompiledCode;
import dev.wirecord.processor.fixture.DiagnosticText;
import dev.wirecord.support.Page;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Following a diagnostic's advice compiles in one step and preserves the bytes of released version 0. */
class AdviceTest {

    /** {@code {before>after}} is an edit; the diagnostic must contain the text after it. */
    private static final Pattern EDIT = Pattern.compile("\\{([^>]*)>(, )?([^}]*)}");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            versions = {"0">"0-1"}, flexible = "1+" | byte a | 07
            versions = {"0">"0-1"} | byte a, @KafkaField(versions = "1+") int b | 07
            versions = {"0">"0-1"} | byte a, @KafkaField(versions = "1+") Part b | 07
            versions = {"0..1">"0-1"}, flexible = {"1..">"1+"} | byte a | 07
            versions = {"0">"0-1"}{>, flexible = "1+"} | byte a, @KafkaField(tag = 0{>, versions = "1+"}) int b | 07
            versions = {"0">"0-1"}{>, flexible = "1+"} | @KafkaField(tag = 0{>, versions = "0+"}{>, tagged = "1+"}) byte a | 07
            versions = {"0">"0-1"}{>, flexible = "1+"} | byte a, @KafkaField({flexible = "0+">}) String b | 070000
            versions = {"0">"0-1"}{>, flexible = "1+"} | @KafkaField({flexible = "0+">}) byte a | 07
            versions = "0-1", flexible = "1+" | byte a, @KafkaField(tag = 0{>, versions = "1+"}) int b | 07
            versions = {"0-1">"0-2"}, flexible = "1+" | @KafkaField(tag = 0{>, versions = "0+"}{>, tagged = "2+"}) byte a | 07
            versions = "0-1", flexible = "1+" | byte a, @KafkaField(tag = 0, {versions = "0+">versions = "1+"}, {tagged = "none">tagged = "1+"}) int b | 07
            versions = "0-2", flexible = "1+" | @KafkaField(tag = 0, versions = {"0-2">"0+"}, tagged = {"1-2">"1+"}) byte a | 07
            versions = "0", flexible = "0+" | @KafkaField(tag = 0) byte a, @KafkaField({tag = 0>tag = 290809}) int b, @KafkaField({tag = -1>tag = 499567}) int c, @KafkaField(tagged = "0+"{>, tag = 1149644}) int d | 01000107
            versions = "0", flexible = "0+" | byte a, @KafkaField(tag = 0) {Records>ByteBuffer} b | 0700
            versions = "0-2", flexible = "1+" | byte a, @KafkaField(versions = "0+", tagged = "1+", tag = 0, {nullable = "2+">nullable = "1+"}) @Nullable String b | 070000
            versions = "0" | byte a, @KafkaField(nullable = "0+") {Part b>Bill.@Nullable Part b} | 07ff
            versions = "0" | @KafkaField({tagged = "none">}) byte a | 07
            versions = "0-3" | @KafkaField(versions = {"0-1,2+">"0+"}) byte a | 07
            versions = "0" | @KafkaField({nullable = "0+">}) byte a | 07
            """)
    void preservesReleasedBytes(String attributes, String components, String hex) {
        String advice = messages(compile(before(attributes), before(components)));
        assertFalse(advice.isEmpty());
        EDIT.matcher(attributes + components)
                .results()
                .forEach(edit -> assertTrue(advice.contains(edit.group(3)), advice));

        Compilation fixed = compile(after(attributes), after(components));
        assertEquals("", messages(fixed));
        assertRoundTrip(CompiledCode.of(fixed).codec("Bill"), hex);
    }

    @ParameterizedTest
    @CsvSource({"String, 3+", "long, 3+", "String, 3-4"})
    void offersTheFlexibleRangeOfAFieldForTheMessageFirst(String type, String range) {
        String advice =
                messages(compile("versions = \"0-4\"", "@KafkaField(flexible = \"" + range + "\") " + type + " a"));
        assertTrue(
                advice.endsWith(
                        ". For a new record or to match an existing protocol, write `flexible = \"3+\"` on Bill."
                                + " If you have released these versions without it,"
                                + " raise Bill to \"0-5\" and write `flexible = \"5+\"` on it."),
                advice);
    }

    @Test
    void raisesTheMessageToTheFlexibleRangeOfAField() {
        String advice = messages(compile("versions = \"0-1\"", "@KafkaField(flexible = \"3+\") String a"));
        assertTrue(advice.endsWith("here. Then raise Bill to \"0-3\" and write `flexible = \"3+\"` on it."), advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VersionsOutsideMessage   | none | @KafkaField(versions = "3+") int a
            VersionsNever            | none | @KafkaField(versions = "0") int a
            StructNever              | none | @KafkaField(versions = "3+") Late a
            StructVersions           | none | Late a
            TagBeforeFlexible        | none | @KafkaField(tag = 0) int a
            TagBeforeFlexible        | 2+   | @KafkaField(tag = 0, versions = "1+") int a
            FlexibleOverrideType     | none | @KafkaField(flexible = "1+") int a
            FlexibleOverrideVersions | 2+   | @KafkaField(flexible = "1+") String a
            VersionsUnreadable       | none | @KafkaField(flexible = "true") String a
            VersionsUnreadable       | none | @KafkaField(tagged = "true") int a
            VersionsUnreadable       | 2+   | @KafkaField(tagged = "true") int a
            SealedNotFlexible        | 2+   | Choice a
            DefaultMissing           | 0+   | @KafkaField(versions = "2+") Choice a
            """)
    void namesEachMessageThatSharesARecord(String id, String flexible, String component) {
        String advice = messages(Compilations.compile(source("Shared", """
                record Shared(%s) {
                    @KafkaStruct(versions = "2+") record Late(int id) {}
                    sealed interface Choice { @KafkaCode(0) record One() implements Choice {} }
                }
                @KafkaMessage(type = MessageType.DATA, versions = "1-2", flexible = "%s") record Bill(Shared s) {}
                @KafkaMessage(type = MessageType.DATA, versions = "1-2", flexible = "%2$s") record Refund(Shared s) {}
                """.formatted(component, flexible))));

        assertEquals(List.of("Bill", "Refund"), Page.matches("\\[" + id + "].* (Bill|Refund)\\b", advice), advice);
    }

    @Test
    void neverOffersAGapToANewField() {
        String advice = messages(compile(
                "versions = \"0\", flexible = \"0+\"", "@KafkaField(tag = 1) int tip, @KafkaField(tag = 1) int tax"));
        assertTrue(advice.contains("give the new field `tag = 80502`"), advice);
    }

    @Test
    void neverNarrowsAStruct() {
        String advice = messages(Compilations.compile(source("Bill", """
                @KafkaMessage(type = MessageType.DATA, versions = "0-1")
                record Bill(@KafkaField(versions = "0") Part a, @KafkaField(versions = "1+") Part b) {
                    @KafkaStruct(versions = "0") record Part(int id) {}
                }
                """)));
        assertTrue(advice.contains("Write `versions = \"0+\"` on the struct"), advice);
    }

    @Test
    void aSchemaKeepsItsDeletedField(@TempDir Path folder) {
        String advice = messages(new RuleCase("", List.of(), List.of("""
                {"type": "data", "name": "Bill", "validVersions": "0", "flexibleVersions": "0+", "fields": [
                  {"name": "Tip", "type": "int32", "versions": "0+", "taggedVersions": "0+", "tag": 1}]}
                """)).compile(folder));
        assertTrue(
                advice.endsWith("restore it and keep it in the schema. "
                        + "Write `\"tag\": 0` only if neither tag was ever released."),
                advice);
    }

    @Test
    void aResponseSchemaWithTheTypeOfItsRequestIsAdvisedTheType(@TempDir Path folder) {
        String advice = messages(new RuleCase("", List.of(), List.of("""
                {"type": "request", "apiKey": 1100, "name": "BillResponse", "listeners": ["broker"],
                 "validVersions": "0", "flexibleVersions": "none", "fields": []}
                """)).compile(folder));
        assertTrue(advice.contains("Write `\"type\": \"response\"`."), advice);
    }

    private static <T> void assertRoundTrip(MessageCodec<T> codec, String hex) {
        T stored = codec.at(0).decode(HexFormat.of().parseHex(hex));
        assertTrue(String.valueOf(stored).startsWith("Bill[a=7"), String.valueOf(stored));
        assertEquals(hex, HexFormat.of().formatHex(codec.at(0).encode(stored)));
    }

    private static String before(String text) {
        return EDIT.matcher(text).replaceAll("$1");
    }

    private static String after(String text) {
        return EDIT.matcher(text).replaceAll("$2$3");
    }

    private static Compilation compile(String attributes, String components) {
        return Compilations.compiler(List.of())
                .withClasspath(Compilations.classPathWithJspecify())
                .compile(source("org.example.Bill", """
                import dev.wirecord.record.Records;
                import java.nio.ByteBuffer;
                import org.jspecify.annotations.*;

                @NullMarked
                @KafkaMessage(type = MessageType.DATA, %s)
                public record Bill(%s) {
                    public record Part(int id) {}
                }
                """.formatted(attributes, components)));
    }

    private static String messages(Compilation compilation) {
        return compilation.diagnostics().stream()
                .map(each -> DiagnosticText.of(each))
                .collect(Collectors.joining("\n"));
    }
}

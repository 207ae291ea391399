package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pastes the advice for edits that would change or lose a stored value of an event, and reads that value again. */
@Tag("slow")
class MissingValuesTest extends AdviceFixture {

    private static final String BY_NAME = "@KafkaEvent(byName = true, dropsUnknownFields = true)";
    private static final String TYPES = """
            public enum Size { @KafkaCode(1) SMALL, @KafkaCode(2) LARGE }
            public enum Color { RED, @KafkaName("Lime") GREEN }
            public record Address(String city) {}
            static final int ONE = 1;
            static int five() { return 5; }
            """;

    private static JavaFileObject record(String components) {
        return withAnnotation(BY_NAME, components, TYPES);
    }

    private static JavaFileObject bean(String annotation, String members) {
        return source(
                "shop.Order",
                "import java.util.*; " + annotation + " public class Order { "
                        + members.replace("@(", "@KafkaField(").replace('\'', '"') + TYPES + "}");
    }

    private static JavaFileObject bean(String members) {
        return bean(BY_NAME, members);
    }

    private String error(String id, JavaFileObject source) throws IOException {
        List<String> errors = errors(clean().compile(source));
        assertEquals(1, errors.size(), errors.toString());
        assertTrue(errors.get(0).contains("[" + id + "]"), errors.get(0));
        return errors.get(0);
    }

    /** Returns what the field {@code x} reads as in a stored value without any field. */
    private static String readMissing(MessageCodec<Object> codec) throws ReflectiveOperationException {
        Field field = codec.recordType().getDeclaredField("x");
        field.setAccessible(true);
        return String.valueOf(field.get(read(codec, "0001 00")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int qty         | long quantity
            String street   | Address address
            Size size       | Color color
            Instant at      | LocalDate day
            BigDecimal total | long cents
            List<String> tags | String tag
            """)
    void aReplacedFieldIsKeptOrRetired(String removed, String added) throws Exception {
        compile(record(removed));

        String error = error("LockFieldReplaced", record(added));

        String released = Files.readString(lock());
        compile(record(removed + ", " + added));
        Files.writeString(lock(), released);
        compile(withAnnotation(BY_NAME, added, TYPES + Page.code(error).get(0)));
    }

    @Test
    void aFieldDoesNotMoveIntoOrOutOfAnExistingRecord() throws Exception {
        compile(withAnnotation(BY_NAME, "String street, Part part", "record Part(int floor) {}"));

        error("LockFieldReplaced", withAnnotation(BY_NAME, "Part part", "record Part(int floor, String street) {}"));
        error("LockFieldReplaced", withAnnotation(BY_NAME, "String street, Part part, int floor", "record Part() {}"));
    }

    @Test
    void aFieldOfANewVersionDoesNotReplaceAnother() throws Exception {
        compile(record("int qty"));

        error(
                "LockFieldReplaced",
                withAnnotation("@KafkaEvent(byName = true, versions = '1-2')", "@(versions = '2+') Long quantity", ""));
    }

    @Test
    void anEditOfALibraryPassesOnceItsLineIsMarkedAsRemoved() throws Exception {
        compile(record("String street"));
        editLock("nullable 1+ default", "nullable 1+ removed default");

        compile(record("Address address"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true  | String x           | 'STANDARD'        | STANDARD | null
            false | String x           | 'STANDARD'        | STANDARD | null
            true  | Integer x          | ONE               | 1        | null
            false | Boolean x          | false             | false    | null
            true  | Size x             | Size.LARGE        | LARGE    | null
            true  | Color x            | Color.GREEN       | GREEN    | null
            true  | List<String> x     | new ArrayList<>() | []       | null
            false | Map<String, Long> x | new HashMap<>()  | {}       | null
            false | int x              | 3                 | 3        | 0
            """)
    void aNewFieldStatesWhetherOldValuesGetItsInitializer(
            boolean isByName, String field, String initializer, String first, String second) throws Exception {
        String event = isByName ? BY_NAME : "@KafkaEvent(byName = false, dropsUnknownFields = true)";
        compile(bean(event, ""));
        String released = Files.readString(lock());
        String annotated = (isByName ? "@KafkaField " : "@(tag = 0) ") + field;

        List<String> edits =
                Page.code(error("LockInitializerLost", bean(event, annotated + " = " + initializer + ";")));

        assertEquals(first, readMissing(compile(bean(event, edits.get(0) + " = " + initializer + ";"))));
        Files.writeString(lock(), released);
        assertEquals(second, readMissing(compile(bean(event, edits.get(1) + " = " + initializer + ";"))));
    }

    @Test
    void aNewPrimitiveThatAConstructorGetsStatesItsInitializer() throws Exception {
        compile(bean(""));
        String members = " = 3; public Order(int x) { this.x = x; }";

        String edit =
                Page.code(error("LockInitializerLost", bean("int x" + members))).get(0);

        assertEquals("3", readMissing(compile(bean(edit + members))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int x = five();                           | 5
            String x = null;                          | null
            final String x = 'A';                     | A
            final List<String> x = new ArrayList<>(); | []
            Optional<String> x = Optional.empty();    | Optional.empty
            """)
    void aNewFieldThatKeepsItsInitializerNeedsNoStatement(String field, String value) throws Exception {
        compile(bean(""));

        assertEquals(value, readMissing(compile(bean(field))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            @(defaultValue = '1') int x;          | @(defaultValue = '5') int x;     |
            int x;                                | @(defaultValue = '5') int x;     |
            @(defaultValue = '1') int x;          | Integer x;                       |
            int x = 1;                            | int x                            | = 5;
            int x = ONE;                          | int x                            | = five();
            int x = 1;                            | int x                            | = 1; Order(int x) { this.x = x; }
            boolean x = true;                     | boolean x;                       |
            float x = 0.1f;                       | float x                          | = 0.2f;
            @(defaultValue = 'a b') String x;     | @(defaultValue = 'c') String x;  |
            @(defaultValue = 'a') String x;       | String x;                        |
            @(nullable = 'none') String x;        | @(defaultValue = 'c') String x;  |
            @(defaultValue = 'SMALL') Size x;     | @(defaultValue = 'LARGE') Size x; |
            @(defaultValue = 'GREEN') Color x;    | @(defaultValue = 'RED') Color x; |
            """)
    void aChangedDefaultKeepsStoredValuesOrIsStatedInTheLock(String before, String after, String rest)
            throws Exception {
        String value = readMissing(compile(bean(before)));
        String released = Files.readString(lock());
        JavaFileObject edited = bean(after + (rest == null ? "" : rest));

        List<String> edits = Page.code(error("LockDefaultChanged", edited));

        assertEquals(value, readMissing(compile(bean(edits.get(0) + (rest == null ? ";" : rest)))));
        assertEquals(released, Files.readString(lock()));
        editLock(" " + edits.get(1), "");
        if (after.matches("(Integer|String) x;")) {
            // Without its default, the field also allows null.
            error("LockNullAllowed", edited);
            edited = bean(CONFIRMED + after);
        }
        assertFalse(value.equals(readMissing(compile(edited))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            int x = 16;     | @(defaultValue = '0x10') int x = 2;
            int x = 1;      | int x = ONE;
            double x = 1;   | double x = 1.0;
            int x = 0;      | int x;
            int x = five(); | int x = 5;
            int x;          | @SuppressWarnings('wirecord') Integer x;
            """)
    void anEqualDefaultInOtherWordsPasses(String before, String after) throws Exception {
        compile(bean(before));

        compile(bean(after));
    }

    @Test
    void ciNeedsAnOverrideForADefaultThatWasChangedInTheLock() throws Exception {
        compile(record("@(defaultValue = '1') int x"));
        Path base = Files.copy(lock(), folder.resolve("base"));
        editLock(" missing 1", "");
        JavaFileObject edited = record("@(defaultValue = '5') int x");
        compile(edited);
        Files.writeString(folder.resolve("base.overrides"), "");

        assertRejected("[LockBaseDefault]", inCi(base), edited);

        Files.writeString(folder.resolve("base.overrides"), "shop.Order.X\n");
        assertCompiles(inCi(base), edited);
        assertEquals(
                List.of("LockBaseDefault"),
                Page.matches("\t\\[(\\w+)]", Files.readString(folder.resolve("base.checked"))));
    }

    /** Events by name start with format 4, but a merge or a moved block can leave them under any format line. */
    @ParameterizedTest
    @ValueSource(strings = {"", "format 1\n", "format 2\n", "format 3\n", "format 4\n"})
    void aLockWithoutTheFactPassesInEveryModeAndGainsIt(String format) throws Exception {
        JavaFileObject order = record("@(defaultValue = '1') int x");
        compile(order);
        String current = Files.readString(lock());
        assertTrue(current.contains("format 5\n"), current);
        String earlier = current.replace("format 5\n", format).replace(" missing 1", "");
        Files.writeString(lock(), earlier);
        Path base = Files.copy(lock(), folder.resolve("base"));
        Files.writeString(folder.resolve("base.overrides"), "");

        for (var build :
                List.of(clean("-Awirecord.lock.mode=check"), clean("-Awirecord.lock.mode=compare"), inCi(base))) {
            assertCompiles(build, order);
            assertEquals(earlier, Files.readString(lock()));
        }
        assertCompiles(clean(), order);

        assertEquals(current, Files.readString(lock()));
        assertCompiles(inCi(base), order);
    }

    @Test
    void aBuildThatCannotSeeAnInitializerKeepsItsFact() throws Exception {
        var workspace = clean();
        JavaFileObject event = withAnnotation(BY_NAME, "Part part", "");
        assertCompiles(workspace, event, source("shop.Part", "public class Part { public int x = 1; }"));
        String before = Files.readString(lock());

        assertCompiles(workspace, event);

        assertLockContains("missing 1");
        assertEquals(before, Files.readString(lock()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Integer x           | int x                           | 0
            Optional<Integer> x | @(defaultValue = '1') int x     | 1
            String x            | @(defaultValue = 'A') String x  | A
            """)
    void aStoredNullStaysNullUnlessItsChangeIsStated(String before, String after, String stated) throws Exception {
        compile(record(before));

        List<String> edits = Page.code(error("LockNullLost", record(after)));

        assertEquals("null", readMissing(compile(record(edits.get(0)))));
        assertEquals(stated, readMissing(compile(record(edits.get(1)))));
    }
}

package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.processor.fixture.Workspace;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pastes the source text from the lock's errors into the released record. The result must compile, read a stored value, and still write it after the next edit. */
@Tag("slow")
class AppliedAdviceTest extends OrderFixture {

    private static final String TYPES = """
            enum Size { #1 SMALL, #2 LARGE }
            @KafkaValue record Sku(String value) { public Sku { if (value.isEmpty()) throw new IllegalArgumentException(); } }
            """;

    private static final Map<String, String> ANNOTATIONS = Map.of(
            "event", "@KafkaEvent(versions = '%s')",
            "data", "@KafkaMessage(type = MessageType.DATA, flexible = '0+', versions = '%s')",
            "classic", "@KafkaMessage(type = MessageType.DATA, versions = '%s')",
            "response", "@KafkaMessage(type = MessageType.RESPONSE, apiKey = 7, flexible = '2+', versions = '%s')");

    private static final Pattern SNIPPET = Pattern.compile("`([^`]+)`( to the @KafkaRetired record)?");
    private static final Pattern RETIRED = Pattern.compile("@KafkaRetired record Retired\\((.*)\\) \\{}");
    private static final Pattern VERSIONS = Pattern.compile("versions = \"(.*)\"");

    /** The record as the user has it in the editor. */
    private static final class Source {
        private final String kind;
        private final Map<String, String> components = new LinkedHashMap<>();
        private final List<String> retired = new ArrayList<>();
        private Versions versions;

        Source(String kind, String components) {
            this.kind = kind;
            this.versions = Versions.range(1, kind.equals("response") ? 2 : 1);
            List.of(components.split(";", -1)).forEach(this::put);
        }

        void put(String component) {
            components.put(name(component), component);
        }

        private static String name(String component) {
            return component.replaceFirst(".* ", "");
        }

        void paste(String advice) {
            for (Matcher snippet = SNIPPET.matcher(advice); snippet.find(); ) {
                String text = snippet.group(1);
                Matcher record = RETIRED.matcher(text);
                Matcher range = VERSIONS.matcher(text);
                if (range.matches()) {
                    versions = Versions.parse(range.group(1));
                } else if (record.matches() || snippet.group(2) != null) {
                    retired.add(record.matches() ? record.group(1) : text);
                    components.remove(name(retired.get(retired.size() - 1)));
                } else {
                    put(text);
                }
            }
        }

        JavaFileObject file() {
            String nested =
                    retired.isEmpty() ? "" : "@KafkaRetired record Retired(" + String.join(", ", retired) + ") {}";
            return withAnnotation(
                    ANNOTATIONS.get(kind).formatted(versions), String.join(", ", components.values()), nested + TYPES);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            event    | byte id | byte id; String a; long b                          | 07 00 | tag = 290809) long b
            data     | byte id | byte id; Sku a; DayOfWeek b; @(nullable = '1') BigDecimal c | 07 00 | tag = 0) Optional<Order.Sku> a
            response | byte id | byte id; @(tag = 0, tagged = '2+', versions = '0+') int a | 07 | versions = "2+", tag = 0
            classic  | byte id | byte id; @(type = WireType.UINT16, name = 'Port') int a | 07 | versions = "2+"
            response | byte id | byte id; long a                                    | 07 | versions = "2+", tag = 0, ignorable = true
            event    | byte id; String a; Long b; Instant c; Size d | byte id       | 07 0235 ff 01000000000000000100000002 00 010200 00 | after = "id") String a
            event    | @(nullable = 'none') BigDecimal a; @(defaultValue = 'x\\ny') String b; byte id | byte id | 00000001020500 0235 07 00 | after = ""
            data     | byte id; Size a; DayOfWeek b; Set<Instant> c; @(absent = '-1') OptionalInt d | byte id | 07 02 07465249444159 01 00000005 00 | defaultValue = "1") byte a
            data     | byte id; @(tag = 0, nullable = '0+', defaultValue = 'null') String a | byte id | 07 01 00020235 | Retired(@KafkaField(tag = 0
            classic  | byte id; @(nullable = '0+') Long a; @(adapter = ExactInstant.class) Instant b | byte id | 07 ff 000000000000000100000002 | after = "a"
            response | byte id; String a | byte id                                  | 07 000135 | versions = "1-2", ignorable = true) String a
            response | byte id; String a | byte id; @(versions = '1') String a      | 07 000135 | versions = "1-2", ignorable = true) String a
            event    | byte id; int a    | byte id; long a                          | 07 00000005 00 | versions = "2+") long newA
            event    | byte id; long a   | byte id; Long a                          | 07 0000000000000005 00 | Long newA
            data     | byte id; int a    | byte id; Sku a                           | 07 00000005 00 | Optional<Order.Sku> newA
            response | byte id; int a    | byte id; long a                          | 07 00000005 | ignorable = true) long newA
            data     | byte id; List<Byte> a | byte id; Set<Byte> a                 | 07 030505 00 | Set<Byte> newA
            data     | byte id; @(tag = 0) byte a | byte id; @(tag = 0, defaultValue = '1') byte a | 07 01000105 | (versions = "2+", defaultValue = "1") byte newA
            data     | byte id; @(tag = 0) byte a | byte id; byte a                 | 07 01000105 | tag = 0) byte a
            data     | byte id; String a | byte id; @(nullable = '0+', defaultValue = 'null') String a | 07 0235 00 | nullable = "2+") String a
            event    | byte id; @(nullable = 'none') String a | byte id; String a   | 07 0235 00 | nullable = "2+") String a
            """)
    void adviceKeepsStoredValues(String kind, String released, String edited, String body, String expected)
            throws Exception {
        Source source = new Source(kind, released);
        MessageCodec<Object> old = release(source.file());
        String log = clean().compile(new Source(kind, edited).file());
        assertTrue(log.contains(expected), log);

        errors(log).forEach(error -> source.paste(error.replaceFirst("\\. (If|Or,) .*", "")));

        verify(source, old, "0001" + body);
    }

    @Test
    void secondAdviceForANewFieldKeepsStoredValuesToo() throws Exception {
        Source source = new Source("data", "byte id");
        MessageCodec<Object> old = release(source.file());
        String error = errors(clean().compile(new Source("data", "byte id; Sku a").file()))
                .get(0);

        source.paste(error.replaceFirst(".*If they must not ignore it", "").replaceFirst("\\. If .*", ""));

        assertEquals("@KafkaField(versions = \"2+\") Optional<Order.Sku> a", source.components.get("a"));
        verify(source, old, "0001 07 00");
    }

    @Test
    void adviceInANoteMakesStoredValuesReadable() throws Exception {
        Source source = new Source("data", "byte id; TaggedFields rest");
        MessageCodec<Object> old = release(source.file());
        String released = Files.readString(lock());
        String log = clean().compile(new Source(
                        "data", "byte id; TaggedFields rest; @(tag = 0) Sku a; @(tag = 1, nullable = '0+') String b")
                .file());

        Files.writeString(lock(), released);
        log.lines().filter(line -> line.contains("Note: [LockDefault")).forEach(source::paste);

        assertEquals(
                "a=Optional.empty, b=null]",
                read(release(source.file()), "0001 07 00").toString().replaceFirst(".*(?=a=)", ""));
        verify(source, old, "0001 07 00");
    }

    @Test
    void adviceToStartAgainUnlocksOnlyTheUnreleasedVersion() throws IOException {
        edit(order("0-1", "int id, @(versions = '1+') int a", ""));
        JavaFileObject changed = order("0-1", "int id, @(versions = '1+') long a", "");
        assertRejected("unlock versions 1 with `versions 0` in that block", clean(), changed);

        editLock("versions 0-1", "versions 0");

        assertRejected("or delete the block to start again", clean(), order("0-1", "long id", ""));
        edit(changed, VERSION_NEW);
        Files.writeString(lock(), lockText().replaceFirst("(?s)shop.Order: .*", ""));
        edit(order("0-1", "long id", ""));
    }

    private static List<String> errors(String log) {
        List<String> errors =
                log.lines().filter(line -> line.contains("error: [Lock")).toList();
        assertFalse(errors.isEmpty(), log);
        errors.forEach(error -> assertTrue(error.contains("If it was never released, restore the block"), error));
        return errors;
    }

    private void verify(Source source, MessageCodec<Object> old, String stored) throws Exception {
        Map<String, Object> original = components(read(old, stored));
        MessageCodec<Object> advised = compile(source);
        Object value = read(advised, stored);
        components(value).forEach((name, each) -> {
            if (original.containsKey(name)) {
                assertEquals(String.valueOf(original.get(name)), String.valueOf(each), name);
            }
        });
        assertEquals(
                original.get("id"),
                components(old.decodeWithVersion(advised.encodeWithVersion(value, 1)))
                        .get("id"));

        int next = source.versions.highest() + 1;
        source.versions = Versions.range(1, next);
        source.put("@(versions = '" + next + "+', ignorable = true) byte later");
        MessageCodec<Object> edited = compile(source);
        Map<String, Object> updated = components(read(edited, stored));
        updated.put("later", (byte) 1);
        Object changed = edited.recordType()
                .getConstructors()[0]
                .newInstance(updated.values().toArray());
        Object copy = edited.decodeWithVersion(edited.encodeWithVersion(changed, next));
        if (source.components.getOrDefault("a", "").contains("versions = \"1-2\"")) {
            // The field has ended, so later versions drop it.
            updated.put("a", "");
        }
        assertEquals(updated, components(copy));
    }

    /** Compiles without errors, and without a note about a default, a meaning or old clients. */
    private MessageCodec<Object> compile(Source source) throws IOException {
        Workspace workspace = clean();
        String log = workspace.compile(source.file());
        assertFalse(log.matches("(?s).*(error|warning|\\[Lock(?!VersionNew|TagDropped|BytesChange)).*"), log);
        return codec(workspace);
    }

    private static Map<String, Object> components(Object record) throws ReflectiveOperationException {
        Map<String, Object> values = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            values.put(component.getName(), component.getAccessor().invoke(record));
        }
        return values;
    }
}

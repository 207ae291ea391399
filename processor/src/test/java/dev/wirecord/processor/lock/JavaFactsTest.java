package dev.wirecord.processor.lock;

import static dev.wirecord.processor.fixture.Sources.source;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/** Tests the edits that keep a field's layout, but can change its bytes or values. */
@Tag("slow")
class JavaFactsTest extends OrderFixture {

    private static final String MICROS = """
            static class Micros {
                static long toWire(Instant at) { return at.toEpochMilli() * 1000; }
                static Instant fromWire(long micros) { return Instant.ofEpochMilli(micros / 1000); }
            }
            """;

    private static final String TYPES = MICROS + MICROS.replace("class Micros", "class Nanos") + """
            record Entry(String key, int value) {}
            record Stamp(@(adapter = Micros.class) Instant key, int value) {}
            record Parts(int scale, byte[] unscaled) {}
            record Time(long seconds, int nanos) {}
            record Cash() {}
            record Cases(@(tag = 0, nullable = "0+", defaultValue = "null") Cash cash) {}
            sealed interface Pay { #0 record Cash() implements Pay {} }
            @KafkaValue record At(@(adapter = Micros.class) Instant value) {}
            """;

    private static JavaFileObject with(String type) {
        return order("0", type + " a", TYPES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Instant | @(adapter = Micros.class) Instant | adapter of a
            long | @(adapter = Micros.class) Instant | adapter of a
            @(adapter = Nanos.class) Instant | @(adapter = Micros.class) Instant | adapter of a
            Instant | At | adapter of a
            List<Instant> | List<At> | adapter of a
            Set<Instant> | @(adapter = Micros.class) Set<Instant> | adapter of a
            Optional<Instant> | @(adapter = Micros.class) Optional<Instant> | adapter of a
            Map<Instant, String> | Map<At, String> | adapter of the key of a
            Map<String, Instant> | Map<String, At> | adapter of the value of a
            List<String> | Set<String> | collection of a
            int[] | Set<Integer> | collection of a
            Optional<List<String>> | Optional<Set<String>> | collection of a
            List<Entry> | Set<Entry> | collection of a
            Set<Entry> | Map<String, Integer> | collection of a
            double | float | Java type of a
            List<Double> | List<Float> | Java type of a
            OptionalDouble | Optional<Float> | Java type of a
            Parts | BigDecimal | Java type of a
            Time | LocalDateTime | Java type of a
            Cases | Pay | Java type of a
            """)
    void rejectsTheEditInBothDirections(String one, String other, String what) throws IOException {
        for (List<String> edit : List.of(List.of(one, other), List.of(other, one))) {
            Files.deleteIfExists(lock());
            release(with(edit.get(0)));
            assertRejected("[LockJavaType] The " + what + " is locked as", clean(), with(edit.get(1)));
        }
    }

    @Test
    void aListBecomesAMapWithANoteButNotTheReverse() throws IOException {
        release(with("List<Stamp>"));
        release(with("Map<At, Integer>"), "[LockBytesChange] a became a Map", MEANING + " a was not wrapped");

        assertRejected("The collection of a is locked as map, but is now list", clean(), with("List<Stamp>"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @(adapter = Micros.class) List<Instant> | @(adapter = Micros.class) Instant[]
            List<At> | At[]
            float | Float
            """)
    void acceptsEditsThatChangeNothing(String one, String other) throws IOException {
        release(with(one));
        release(with(other));
        release(with(one));
    }

    @Test
    void anAdapterCanMoveIntoAWrapperAndBack() throws IOException {
        release(with("@(adapter = Micros.class) Instant"));
        release(with("At"), MEANING + " a was not wrapped");
        release(with("@(adapter = Micros.class) Instant"), MEANING + " a was wrapped in At");
    }

    @Test
    void aRenamedAdapterGetsANote() throws IOException {
        String component = "@(adapter = Micros.class) Instant a";
        release(order("0", component, MICROS));
        release(
                order("0", component.replace("Micros", "Times"), MICROS.replace("Micros", "Times")),
                "[LockRenamed] Adapter shop.Order.Micros(java.time.Instant) is now shop.Order.Times(java.time.Instant)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Instant | @(adapter = Micros.class) Instant
            @(adapter = Micros.class) Instant | Instant
            List<String> | Set<String>
            Set<String> | List<String>
            double | float
            float | double
            LocalDateTime | Time
            """)
    void theLineThatTheErrorSuggestsOverridesTheCheck(String before, String after) throws IOException {
        release(with(before));
        String log = clean().compile(with(after));
        Matcher line = Pattern.compile("change the line of A in the block of shop.Order in wire.lock to `(.*)`")
                .matcher(log);
        assertTrue(line.find(), log);

        Files.writeString(
                lock(),
                Files.readString(lock()).replaceFirst("(?m)^  A .*", Matcher.quoteReplacement("  " + line.group(1))));

        if (after.equals("Instant")) {
            // The line states that the adapter is gone, but not that its numbers were milliseconds.
            assertRejected(TIME_NEW, clean("-proc:only"), with(after));
            release(with(CONFIRMED + after));
        } else {
            release(with(after));
        }
    }

    @Test
    void aRenameInAnotherModuleIsRejected() throws IOException {
        JavaFileObject message = order("0", "bank.Contact contact", "");
        assertCompiles(clean().with(library("String email")), message);

        assertRejected(
                "[LockFieldName] bank.Contact: phone has the place of email",
                clean().with(library("String phone")),
                message);
        assertCompiles(clean().with(library("@KafkaField(name = \"Email\") String address")), message);
    }

    private Workspace library(String component) throws IOException {
        Workspace library = new Workspace(Files.createTempDirectory(folder, "library"));
        assertCompiles(library, source("bank.Contact", "@KafkaStruct public record Contact(" + component + ") {}"));
        return library;
    }

    @Test
    void eachChangeBetweenShortAndKafkaErrorGetsANote() throws IOException {
        release(with("KafkaError"));
        release(with("short"), "[LockBytesChange] a is no longer a KafkaError");
        release(with("KafkaError"), "[LockBytesChange] a became a KafkaError");
    }

    @Test
    void anAdapterForAnotherTypeIsNotARename() throws IOException {
        String days =
                "record Days(long n) { static long toWire(Days d) { return d.n(); } static Days fromWire(long n) { return new Days(n); } }";
        release(order("0", "@(adapter = Days.class) Days a", days));

        assertRejected(
                "[LockJavaType] The adapter of a", clean(), order("0", "@(adapter = Micros.class) Instant a", MICROS));
    }
}

package dev.wirecord.processor.lock;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.processor.fixture.Workspace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy must keep the fields of its original that it does not declare, also those of a later release. */
@Tag("slow")
class CopyDropsFieldsTest extends CopyFixture {

    private static final String DELIVERY = """
            record Event(String id, Place place) {
                public static final Event VALUE = new Event("17", new Place("Main Street", "Oslo"));
                public record Place(String street, String city) {}
            }""";

    private List<String> check(String copy) throws IOException {
        return diagnostics(consumer().compile(viewAsWritten(copy)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record Event(String id, Long total) {} | record View(String id) {} | Event.Total | View
            record Event(String id, Long total) {} | class View { public String id; } | Event.Total | View
            record Event(String id, Long total) {} | @SuppressWarnings("wirecord") record View(String id) {} | Event.Total | View
            record Event(List<L> l) { record L(int n, int m) {} } | record View(List<R> l, TaggedFields unknown) { record R(int n) {} } | L.M | R
            record Event(Map<String, L> l) { record L(int n, int m) {} } | record View(Map<String, R> l) { record R(int n) {} } | L.M | View and R
            record Event(String id, L l) { record L(int n, int m) {} } | record View(R l) { record R(int n) {} } | Event.Id and 1 more | View and R
            sealed interface Event { record A(int n, int m) implements Event {} } | sealed interface View { record A(int n) implements View {} } | A.M | A
            """)
    void rejectsACopyThatDropsAField(String original, String copy, String fields, String classes) throws IOException {
        produce(original);

        List<String> errors = check(copy);

        assertEquals(1, errors.size(), errors::toString);
        String error = errors.get(0);
        assertTrue(error.startsWith("[CopyDropsFields] View lacks fields that Event.json has (" + fields + ")"), error);
        assertTrue(error.contains("Add `TaggedFields unknown` to " + classes + ", "), error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            record Event(String id, BigDecimal total, Instant at) {} | record View(Instant at, BigDecimal total, String id, TaggedFields unknown) {}
            record Event(String id, L l) { record L(int n) {} } | record View(String id, TaggedFields unknown) {}
            record Event(String id, Long total) {} | class View { public String id; public TaggedFields unknown; }
            record Event(String id, Long total) {} | record View(String id, TaggedFields unknown) { @KafkaRetired record Retired(Long total) {} }
            record Event(String id) { @KafkaRetired record Retired(Long total) {} } | record View(String id, TaggedFields unknown) {}
            sealed interface Event { record A() implements Event {} record B(int n) implements Event {} } | sealed interface View { record A(TaggedFields unknown) implements View {} @KafkaUnknown record Other(TaggedFields all) implements View {} }
            """)
    void acceptsACopyThatKeepsEveryFieldOrStatesTheLoss(String original, String copy) throws IOException {
        produce(original);

        assertEquals(List.of(), check(copy));
    }

    @Test
    void aKotlinClassGetsTheErrorToo() throws IOException {
        produce(DELIVERY);

        String log = consumer()
                .compile(
                        viewAsWritten("@kotlin.Metadata record View(String id) {}"),
                        file("kotlin.Metadata", "public @interface Metadata {}"));

        assertTrue(log.contains("error: [CopyDropsFields]"), log);
    }

    @Test
    void aFieldOfADraftVersionIsNotNeeded() throws IOException {
        produce(file("producer.Event", """
                @KafkaEvent(byName = true, versions = "1-2", latestVersionUnstable = true)
                record Event(String id, @KafkaField(versions = "2+") String note) {}"""));

        assertTrue(check("record View(String id) {}").getFirst().contains("cannot keep the fields that a later"));
    }

    @Test
    void theAdviceKeepsEveryByteOfADeadLetter() throws Exception {
        ClassLoader writer = produce(DELIVERY).classLoader();
        Object event = writer.loadClass("producer.Event").getField("VALUE").get(null);
        byte[] stored = codec(writer, "producer.Event").encodeWithVersion(event, 1);
        String copy = "record View(Place place%s) { public record Place(String city%<s) {} }";
        Workspace consumer = consumer();
        assertRejected("Add `TaggedFields unknown` to View and Place", consumer, viewAsWritten(copy.formatted("")));

        assertCompiles(consumer, viewAsWritten(copy.formatted(", TaggedFields unknown")));

        var codec = codec(consumer.classLoader(), "consumer.View");
        assertArrayEquals(stored, codec.encodeWithVersion(codec.decodeWithVersion(stored), 1));
    }

    @Test
    void aCopyWithEveryFieldKeepsTheProducersNextOne() throws Exception {
        produce("record Event(String id) {}");
        Workspace consumer = consumer();
        assertRejected("Add `TaggedFields unknown` to View,", consumer, viewAsWritten("record View(String id) {}"));
        assertCompiles(consumer, viewAsWritten("record View(String id, TaggedFields unknown) {}"));

        ClassLoader writer = produce(DELIVERY).classLoader();
        Object event = writer.loadClass("producer.Event").getField("VALUE").get(null);
        byte[] stored = codec(writer, "producer.Event").encodeWithVersion(event, 1);

        var codec = codec(consumer.classLoader(), "consumer.View");
        assertArrayEquals(stored, codec.encodeWithVersion(codec.decodeWithVersion(stored), 1));
    }
}

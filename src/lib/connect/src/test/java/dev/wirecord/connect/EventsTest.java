package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.json.AsJson;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.junit.jupiter.api.Test;

/** The converter with the exported schema of a {@code @KafkaEvent}. */
class EventsTest {

    // Version 0 shows that the default range starts at 1.
    @KafkaEvent(byName = false, versions = "0-1", adapters = AsJson.class)
    record Run(
            Long id,
            DayOfWeek day,
            BigDecimal cost,
            Instant at,
            Duration took,
            URI link,
            Collection<Integer> codes,
            Map<String, Object> labels) {}

    @Test
    void aSinkGetsExactValuesAndASourceWritesThemBack() {
        assertRoundTrip(
                Arrays.asList(
                        7L,
                        "FRIDAY",
                        "1.50",
                        "1970-01-01T00:00:01.000000005Z",
                        "PT-0.25S",
                        "urn:a",
                        List.of(2),
                        "{\"a\":1}"),
                new Run(
                        7L,
                        DayOfWeek.FRIDAY,
                        new BigDecimal("1.50"),
                        Instant.ofEpochSecond(1, 5),
                        Duration.ofMillis(-250),
                        URI.create("urn:a"),
                        List.of(2),
                        Map.of("a", 1)));
    }

    @Test
    void nullsStayNull() {
        assertRoundTrip(Collections.nCopies(8, null), new EventsTest_RunBuilder().build());
    }

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord") // It has no wire lock.
    static class Retry {
        int delay;

        @KafkaField(tag = 2)
        int attempt;

        TaggedFields unknown = TaggedFields.of(TaggedField.of(1, (byte) 7));
    }

    @Test
    void theSchemaOfAClassKeepsAnUnknownTagBelowAKnownOne() {
        Retry retry = new Retry();
        retry.attempt = 3;
        byte[] stored = EventsTest_RetryCodec.INSTANCE.encodeWithVersion(retry, 1);
        WirecordConverter converter = converter(Retry.class, "keep.unknown.tags", "true");

        SchemaAndValue data = converter.toConnectData("t", stored);

        assertEquals(3, ((Struct) data.value()).get("attempt"));
        assertArrayEquals(stored, converter.fromConnectData("t", data.schema(), data.value()));
    }

    private static void assertRoundTrip(List<?> expected, Run run) {
        byte[] stored = EventsTest_RunCodec.INSTANCE.encodeWithVersion(run, 1);
        WirecordConverter converter = converter(Run.class);
        SchemaAndValue data = converter.toConnectData("t", stored);
        Struct struct = (Struct) data.value();

        struct.validate();
        assertEquals(expected, data.schema().fields().stream().map(struct::get).toList());
        assertArrayEquals(stored, converter.fromConnectData("t", data.schema(), struct));
    }
}

package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.type.TaggedFields;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.Collection;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests an event whose annotation names {@link AsJson}. */
class EventJsonTest {

    record Step(@Nullable Object input, @Nullable JsonNode output) {}

    @KafkaEvent(byName = false, adapters = AsJson.class)
    record Run(Long id, Instant at, Duration took, URI link, Map<String, Object> labels, Collection<Step> steps) {}

    private static final MessageCodec<Run> CODEC = EventJsonTest_RunCodec.INSTANCE;

    @Test
    void valuesHaveTheirReadableForms() {
        assertJson(
                "{'id':7,'at':'1970-01-01T00:00:01.000000005Z','took':'PT-0.25S','link':'urn:a','labels':'{\\'a\\':[1]}',"
                        + "'steps':[{'input':'true','output':'2'},{'input':null,'output':null}]}",
                new Run(
                        7L,
                        Instant.ofEpochSecond(1, 5),
                        Duration.ofMillis(-250),
                        URI.create("urn:a"),
                        Map.of("a", List.of(1)),
                        List.of(new Step(true, IntNode.valueOf(2)), new Step(null, null))));
    }

    @KafkaEvent(byName = false, versions = "1-2")
    record Letter(String id, @KafkaField(versions = "2+") int grams) {}

    @KafkaMessage(apiKey = 1900)
    record WeighRequest(int grams) {}

    @Test
    void anEventNeedsNoVersion() {
        WirecordJson<Letter> json = WirecordJson.of(Letter.class);

        assertEquals("{\"id\":\"a\"}", json.toJson(new Letter("a", 0)));
        assertEquals("{\"id\":\"a\",\"grams\":5}", json.toJson(new Letter("a", 5)));
        assertEquals(new Letter("a", 0), json.fromJson("{\"id\":\"a\"}"));
        assertEquals(new Letter("a", 5), json.fromJson("{\"id\":\"a\",\"grams\":5}"));
        assertThrows(WirecordJsonException.class, () -> json.fromJson("{\"id\":\"a\",\"gram\":5}"));
        assertThrows(WirecordJsonException.class, () -> json.fromJson("{"));
    }

    @KafkaEvent(byName = true)
    record Fare(Currency currency, Period term) {}

    @Test
    void aToolStoresAStandardTextAsTheCodecDoesOrRejectsIt() {
        MessageCodec<Fare> codec = EventJsonTest_FareCodec.INSTANCE;
        SchemaJson tool = SchemaJson.of(codec.schema());

        assertArrayEquals(
                codec.encodeWithVersion(new Fare(Currency.getInstance("EUR"), Period.ofDays(14)), 1),
                tool.fromJson("{\"currency\":\"EUR\",\"term\":\"P2W\"}", 1));
        assertThrows(WirecordJsonException.class, () -> tool.fromJson("{\"currency\":\"euro\"}", 1));
    }

    @Test
    void anotherMessageNeedsAVersion() {
        WirecordJson<WeighRequest> json = WirecordJson.of(WeighRequest.class);

        assertEquals(
                "WeighRequest is not a @KafkaEvent, so pass one of its versions, 0",
                assertThrows(UnsupportedVersionException.class, () -> json.toJson(new WeighRequest(1)))
                        .getMessage());
    }

    @KafkaEvent(byName = false)
    sealed interface Change {
        @KafkaCode(0)
        record Renamed(String name) implements Change {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Change {}
    }

    @Test
    void aSealedEventIsInItsFieldValue() {
        WirecordJson<Change> json = WirecordJson.of(Change.class);
        String text = "{\"value\":{\"renamed\":{\"name\":\"a\"}}}";

        assertEquals(text, json.toJson(new Change.Renamed("a"), 1));
        assertEquals(new Change.Renamed("a"), json.fromJson(text, 1));
    }

    @Test
    void everyReferenceCanBeNull() {
        assertJson(
                "{'id':null,'at':null,'took':null,'link':null,'labels':null,'steps':null}",
                new EventJsonTest_RunBuilder().build());
    }

    private static void assertJson(String singleQuoted, Run run) {
        String json = singleQuoted.replace('\'', '"');
        byte[] stored = CODEC.encodeWithVersion(run, 1);
        WirecordJson<Run> typed = WirecordJson.of(CODEC).withReadableValues();
        SchemaJson bySchema = SchemaJson.of(CODEC.schema()).withReadableValues();

        assertEquals(run, CODEC.decodeWithVersion(stored));
        assertEquals(json, typed.toJson(run, 1));
        assertEquals(run, typed.fromJson(json, 1));
        assertEquals(json, bySchema.toJson(stored));
        assertArrayEquals(stored, bySchema.fromJson(json, 1));
    }
}

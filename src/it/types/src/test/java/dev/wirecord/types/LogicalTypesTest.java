package dev.wirecord.types;

import static dev.wirecord.types.Codecs.REGISTRY;
import static dev.wirecord.types.Codecs.codec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.type.LongText;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LogicalTypesTest {

    @KafkaMessage(apiKey = 1500, type = MessageType.REQUEST, versions = "0", flexible = "none")
    record PingRequest(int count) implements KafkaRequest<PingResponse> {}

    /**
     * A response whose documentation resembles types.
     *
     * @param errorCode the result
     * @param retries How often to retry after a Kafka error code.
     * @param sentence Kafka error code.
     * @param marker [wirecord: error-code]
     * @param codes Enum codes: 5 = FIVE.
     */
    @KafkaMessage(apiKey = 1500, type = MessageType.RESPONSE, versions = "0", flexible = "none")
    record PingResponse(short errorCode, short retries, short sentence, short marker, byte codes) {}

    @KafkaMessage(apiKey = 1501, type = MessageType.REQUEST, versions = "0", flexible = "none")
    record OpenRequest(List<String> doors) implements KafkaRequest<OpenResponse> {}

    record Door(String name, KafkaError error) {}

    @KafkaMessage(apiKey = 1501, type = MessageType.RESPONSE, versions = "0", flexible = "none")
    record OpenResponse(Set<Door> doors, DayOfWeek day, ZonedDateTime at) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Memo(@KafkaField(adapter = LongText.class) String text) {}

    record Pair(@KafkaField(mapKey = true) String key, int value) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Typed(
            BigDecimal price,
            Instant at,
            OptionalInt count,
            Map<String, Integer> map,
            List<Pair> pairs,
            Set<String> tags) {}

    @Test
    void javadocDoesNotChangeWhatAFieldMeans() {
        assertEquals(
                new PingResponse((short) 42, (short) 0, (short) 0, (short) 0, (byte) 0),
                new ErrorResponses(REGISTRY)
                        .create(new PingRequest(1), 0, KafkaError.INVALID_REQUEST)
                        .orElseThrow());
    }

    @Test
    void anErrorResponseIsValidForItsTypes() {
        KafkaError error = KafkaError.INVALID_REQUEST;

        assertEquals(
                new OpenResponse(
                        Set.of(new Door("a", error)), DayOfWeek.FRIDAY, ZonedDateTime.parse("1970-01-01T00:00Z")),
                new ErrorResponses(REGISTRY)
                        .create(new OpenRequest(List.of("a", "a")), 0, error)
                        .orElseThrow());
    }

    @Test
    void explainShowsLongTextAsText() {
        MessageNode text = new Explainer(REGISTRY)
                .body(codec(Memo.class).schema(), 0, ByteBuffer.wrap(new byte[] {0, 0, 0, 2, 'h', 'i'}))
                .root()
                .children()
                .get(0)
                .children()
                .get(0);

        assertTrue(text.text().contains("\"hi\""), text.text());
        assertEquals("UTF-8 text.", text.note());
    }

    @Test
    void theSchemaHasTheDeclaredTypes() {
        List<LogicalType> types = codec(Typed.class).schema().fields().stream()
                .map(LogicalType::of)
                .toList();

        assertEquals(
                List.of("decimal", "epoch-millis", "optional", "map", "plain", "plain"),
                types.stream().map(type -> type.kind().keyword()).toList());
        assertEquals(
                List.of(false, false, false, false, false, true),
                types.stream().map(LogicalType::isSet).toList());
    }

    @Test
    void onlyTheExportShowsMarkers() {
        MessageSchema schema = codec(Typed.class).schema();
        String shown = SchemaPrinter.lines(schema).stream()
                .map(line -> line.text())
                .toList()
                .toString();

        assertTrue(SchemaPrinter.print(schema).contains("\"about\": \"[wirecord: epoch-millis]\""));
        assertTrue(shown.contains("Milliseconds since 1970"), shown);
        assertFalse(shown.contains("wirecord"), shown);
    }
}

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
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.LogicalType;
import dev.wirecord.schema.MessageSchema;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LogicalTypesTest {

    @KafkaMessage(apiKey = 1500, type = MessageType.REQUEST, versions = "0")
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
    @KafkaMessage(apiKey = 1500, type = MessageType.RESPONSE, versions = "0")
    record PingResponse(short errorCode, short retries, short sentence, short marker, byte codes) {}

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

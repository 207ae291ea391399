package dev.wirecord.kafka.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ApiFacts;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.explain.SmallestMessage;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the facts of the protocol reference's page for AddOffsetsToTxn v4: bytes, offsets, sizes and types. Field
 * descriptions are Kafka's text, so they come from the schemas in its jar.
 */
class SeedTest {

    private static final int API_KEY = 25;
    private static final int VERSION = 4;
    private static final int LONGEST_NOTE = 78;
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private final CodecRegistry registry = CodecRegistry.of(new KafkaCodecs());
    private final Explainer explainer = new Explainer(registry);
    private final MessageTree request =
            explainer.request(ByteBuffer.wrap(SmallestMessage.request(registry, API_KEY, VERSION)));
    private final MessageTree response =
            explainer.response(ByteBuffer.wrap(SmallestMessage.response(registry, API_KEY, VERSION)), API_KEY, VERSION);

    @Test
    void treesAreTheGoldens() throws IOException {
        assertEquals(
                golden("AddOffsetsToTxnRequest-v4", registry.request(API_KEY).schema()), TextRenderer.render(request));
        assertEquals(
                golden("AddOffsetsToTxnResponse-v4", registry.response(API_KEY).schema()),
                TextRenderer.render(response));
    }

    private static String golden(String name, MessageSchema schema) throws IOException {
        try (InputStream file = SeedTest.class.getResourceAsStream(name + ".txt")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            for (FieldSchema field : schema.fields()) {
                text = text.replace("<note of " + field.name() + ">", note(field.about()));
            }
            return text;
        }
    }

    private static String note(String about) {
        assertTrue(!about.isEmpty());
        if (about.length() <= LONGEST_NOTE) {
            return about;
        }
        String words = about.substring(0, LONGEST_NOTE - 3 + 1);
        return words.substring(0, words.lastIndexOf(' ')) + "...";
    }

    @Test
    void bytesAreThePages() {
        // size, API key, version, correlation id, client id, tags; transactional id, producer id, epoch, group id, tags
        assertEquals(
                "00000018 0019 0004 00000000 0000 00  01 0000000000000000 0000 01 00".replace(" ", ""),
                HexFormat.of().formatHex(SmallestMessage.request(registry, API_KEY, VERSION)));
        // size, correlation id, tags; throttle time, error code, tags
        assertEquals(
                "0000000c 00000000 00  00000000 0000 00".replace(" ", ""),
                HexFormat.of().formatHex(SmallestMessage.response(registry, API_KEY, VERSION)));
    }

    @Test
    void titlesAreThePages() {
        assertEquals(
                List.of(
                        "AddOffsetsToTxnRequest v4, request header v2, 28 bytes on the wire",
                        "AddOffsetsToTxnResponse v4, response header v1, 16 bytes on the wire"),
                List.of(request.title(), response.title()));
    }

    @Test
    void factsAreThePages() {
        String facts = ApiFacts.of(registry, API_KEY, VERSION).toText();

        assertEquals("""
                API key
                25
                Encoded at
                v4
                Flexible versions
                3+
                Headers
                req v2, resp v1
                Request versions
                0-4
                Response versions
                0-4
                Request size
                28 bytes
                Response size
                16 bytes
                """, facts);
    }

    @Test
    void gridsHaveThePagesShape() {
        assertEquals(List.of("0000", "0010"), offsets(ByteGrid.of(request)));
        assertEquals(List.of("0000"), offsets(ByteGrid.of(response)));
        assertEquals(16, ByteGrid.BYTES_PER_ROW);
    }

    private static List<String> offsets(ByteGrid grid) {
        return grid.rows().stream()
                .map(row -> String.format("%04X", row.offset()))
                .toList();
    }

    /** The page shows Kafka's schema files without their licence header. */
    @Test
    void schemasAreThePages() throws IOException {
        assertSameJson(
                kafkaSchema("AddOffsetsToTxnRequest"),
                SchemaPrinter.print(registry.request(API_KEY).schema()));
        assertSameJson(
                kafkaSchema("AddOffsetsToTxnResponse"),
                SchemaPrinter.print(registry.response(API_KEY).schema()));
    }

    /** As text, because that of a parsed tree keeps the order of the keys. */
    private static void assertSameJson(String expected, String actual) throws JsonProcessingException {
        assertEquals(
                JSON.readTree(expected).toPrettyString(), JSON.readTree(actual).toPrettyString());
    }

    private static String kafkaSchema(String name) throws IOException {
        try (InputStream file = SeedTest.class.getResourceAsStream("/common/message/" + name + ".json")) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

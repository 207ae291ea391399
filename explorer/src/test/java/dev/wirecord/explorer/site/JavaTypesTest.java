package dev.wirecord.explorer.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.facts.NamedNumbers;
import dev.wirecord.explorer.json.JsonDecoder;
import dev.wirecord.explorer.json.JsonEncoder;
import dev.wirecord.explorer.json.NumbersForm;
import dev.wirecord.explorer.json.RecordsForm;
import dev.wirecord.explorer.send.AnswerText;
import dev.wirecord.schema.FieldSchema;
import dev.wirecord.schema.FieldSchemaBuilder;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.schema.StructSchema;
import dev.wirecord.schema.Versions;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class JavaTypesTest {

    private static final String CODES = "The status. Enum codes: -2 = LOST, 3 = PAID, 4 = paid.";
    private static final StructSchema SHAPE = StructSchema.of(
            "Shape", shape(0, StructSchema.of("Circle", status("Fill"))), shape(1, StructSchema.of("Dot")));

    private final CodecRegistry registry = CodecRegistry.of();
    private final MessageSchema schema = message(
            FieldSchema.of("ErrorCode", ScalarType.INT16).about(CODES),
            FieldSchema.array("History", ScalarType.INT8).about(CODES),
            FieldSchema.of("Outcome", ScalarType.INT16).about("Kafka error code."));
    private final byte[] bytes = HexFormat.of().parseHex("0003030409002a00");
    private final MessageTree tree = new Explainer(registry).body(schema, 0, bytes);

    @Test
    void treesNameEachNumberOnce() {
        assertEquals(
                List.of("3 (PAID)", "4 (paid)", "9", "42 (INVALID_REQUEST)", "0"),
                new NamedNumbers(registry)
                        .in(tree)
                        .root()
                        .walk()
                        .filter(node -> node.value() instanceof Number)
                        .map(MessageNode::text)
                        .toList());
    }

    @Test
    void sendHighlightsOnlyKafkaErrors() {
        String text = AnswerText.of(registry, tree.root(), error -> "<" + error + ">");

        assertTrue(text.contains(" 3 PAID") && text.contains("4 paid") && text.contains("<42 INVALID_REQUEST>"), text);
    }

    @Test
    void namesInJsonRoundTrip() {
        JsonNode json = new JsonDecoder(schema, 0, RecordsForm.BASE64, NumbersForm.NAME).decode(bytes);

        assertEquals(
                "{\"errorCode\":\"PAID\",\"history\":[\"paid\",9],\"outcome\":\"INVALID_REQUEST\"}", json.toString());
        assertArrayEquals(bytes, new JsonEncoder(schema, 0).encode(json));
    }

    @Test
    void examplesHaveValidCodesOneCaseAndUniqueKeys() {
        StructSchema entry = StructSchema.of("ShapesEntry", status("Key").mapKey(), FieldSchema.of("Value", SHAPE));

        assertEquals(
                "02fe01000301fe000000",
                HexFormat.of()
                        .formatHex(ExampleMessage.body(registry, message(FieldSchema.array("Shapes", entry)), 0)));
    }

    @Test
    void examplesHaveValidJsonThatIsShownAsText() {
        MessageSchema labeled =
                message(FieldSchema.of("Labels", ScalarType.BYTES).about("[wirecord: json-object]"));
        byte[] example = ExampleMessage.body(registry, labeled, 0);
        MessageNode root = new Explainer(registry).body(labeled, 0, example).root();

        assertEquals("037b7d00", HexFormat.of().formatHex(example));
        assertTrue(root.walk().anyMatch(node -> node.text().contains("\"{}\"")));
        assertTrue(AnswerText.of(registry, root, error -> error).contains("{}"));
    }

    @Test
    void examplesHaveValidUris() {
        MessageSchema linked =
                message(FieldSchema.of("ErrorMessage", ScalarType.STRING).about("[wirecord: uri]"));
        MessageNode root = new Explainer(registry)
                .body(linked, 0, ExampleMessage.body(registry, linked, 0))
                .root();

        assertTrue(root.walk().anyMatch(node -> node.text().contains("https://example.com/")));
    }

    private static FieldSchemaBuilder status(String name) {
        return FieldSchema.of(name, ScalarType.INT8).about(CODES);
    }

    private static FieldSchemaBuilder shape(int tag, StructSchema struct) {
        return FieldSchema.of(struct.name(), struct)
                .tagged(tag, "0+")
                .nullable("0+")
                .defaultText("null")
                .about("One case of Shape; exactly one is set.");
    }

    private static MessageSchema message(FieldSchemaBuilder... fields) {
        return new MessageSchema(
                "Order",
                MessageType.DATA,
                MessageSchema.NO_API_KEY,
                Versions.range(0, 0),
                Versions.ALL,
                List.of(),
                false,
                StructSchema.of("Order", fields),
                "");
    }
}

package dev.wirecord.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.codec.CodecRegistry;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JavaTypesTest {

    private static final String CODES = "The status. Enum codes: -2 = LOST, 3 = PAID, 4 = paid.";
    private static final StructSchema SHAPE = StructSchema.of(
            "Shape", shape(0, StructSchema.of("Circle", status("Fill"))), shape(1, StructSchema.of("Dot")));

    @Test
    void namesFieldsElementsAndTaggedFields() {
        MessageSchema schema = message(
                status("Status"),
                FieldSchema.array("History", ScalarType.INT8).about(CODES),
                FieldSchema.of("Size", ScalarType.UINT16)
                        .tagged(0, "0+")
                        .about("Enum codes: 0 = S, 2 = M, 65535 = Größe_$1."));

        assertEquals(
                List.of("-2 (LOST)", "3 (PAID)", "9", "1", "0", "2", "65535 (Größe_$1)"),
                numbers(schema, "fe 03 03 09 01 00 02 ff ff"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Enum codes: ",
                "Enum codes: .",
                "Enum codes: 1 = A",
                "Enum codes: 1 = A. Or not.",
                "Enum codes: 1 = A, .",
                "Enum codes: 1 = A, x = B.",
                "Enum codes: 1 = A, 128 = B.",
                "Enum codes: 1 = <b>.",
                "Enum codes: 1 = \033c.",
                "MyEnum codes: 1 = A."
            })
    void ignoresOtherText(String about) {
        assertEquals(List.of("1", "0"), numbers(message(status("Status").about(about)), "01 00"));
    }

    @Test
    void smallestEnumsAreValid() {
        assertEquals("fe 00", smallest(status("Status")));
        assertEquals("ff 00", smallest(status("Status").defaultText("-1")));
        assertEquals("00 00", smallest(status("Status").about("Enum codes: -1 = A, 0 = B.")));
        assertEquals(
                "02 fe 00",
                smallest(FieldSchema.array("History", ScalarType.INT8).about(CODES)));
        assertEquals("00", smallest(status("Status").defaultText("3").tagged(0, "0+")));
        assertEquals("01 00 01 fe", smallest(status("Status").tagged(0, "0+")));
    }

    @Test
    void smallestSealedValueIsCaseZero() {
        assertEquals("01 00 03 01 fe 00 00", smallest(FieldSchema.of("Shape", SHAPE)));
        assertEquals(
                "01 00 06 01 00 03 01 fe 00",
                smallest(FieldSchema.of("Shape", SHAPE).tagged(0, "0+")));
        assertEquals(
                "00",
                smallest(FieldSchema.of("Shape", SHAPE)
                        .tagged(0, "0+")
                        .nullable("0+")
                        .defaultText("null")));
    }

    private static String smallest(FieldSchemaBuilder field) {
        return HexFormat.ofDelimiter(" ").formatHex(SmallestMessage.body(message(field), 0));
    }

    private static List<String> numbers(MessageSchema schema, String hex) {
        return new Explainer(CodecRegistry.of())
                .body(schema, 0, HexFormat.ofDelimiter(" ").parseHex(hex))
                .root()
                .walk()
                .filter(node -> node.value() instanceof Number && node.kind() != NodeKind.TAGGED_FIELD)
                .map(MessageNode::text)
                .toList();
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

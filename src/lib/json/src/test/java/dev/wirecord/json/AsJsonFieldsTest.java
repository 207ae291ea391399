package dev.wirecord.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests generated codecs with {@link AsJson} fields. */
class AsJsonFieldsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Call(
            @KafkaField(adapter = AsJson.class) Map<String, @Nullable Object> headers,
            @KafkaField(adapter = AsJson.class) List<Object> arguments,

            @KafkaField(adapter = AsJson.class, nullable = "0+") @Nullable JsonNode result) {}

    private static final MessageCodec<Call> CODEC = CodecRegistry.load().codec(Call.class);
    private static final Call CALL = new Call(Map.of("a", 1), List.of("x", 2.5), NullNode.instance);

    @Test
    void eachValueIsABytesField() {
        assertEncoding("\0\0" + "\10{\"a\":1}" + "\3\4\"x\"\0042.5" + "\5null" + "\0", CALL);
    }

    @Test
    void aNullComponentIsKafkasNull() {
        assertEncoding("\0\0" + "\3{}" + "\1" + "\0" + "\0", new Call(Map.of(), List.of(), null));
    }

    @Test
    void errorsHaveTheFieldPath() {
        Call invalid = new Call(Map.of(), List.of(1, Map.of("rate", Double.NaN)), null);
        byte[] malformed = "\0\0\3{}\2\5null\0\0".getBytes(UTF_8);

        assertEquals(
                "Call v0, arguments[1]: a JSON number must be finite, but was NaN at $.rate",
                assertThrows(InvalidValueException.class, () -> CODEC.encodeWithVersion(invalid, 0))
                        .getMessage());
        assertEquals(
                Optional.of("arguments[0]"),
                assertThrows(MalformedMessageException.class, () -> CODEC.decodeWithVersion(malformed))
                        .fieldPath());
    }

    @Test
    void convertersShowTheValueAsText() {
        String json = """
    {"headers":"{\\"a\\":1}","arguments":["\\"x\\"","2.5"],"result":"null"}""";

        assertEquals(json, WirecordJson.of(CODEC).toJson(CALL, 0));
        assertEquals(CALL, WirecordJson.of(CODEC).fromJson(json, 0));
    }

    @Test
    void theSchemaAloneGivesTheCodecsBytes() {
        String json = """
    {"headers": "{ \\"b\\": 1e3, \\"a\\": 1 }", "arguments": [], "result": null}""";
        Call call = new Call(Map.of("a", 1, "b", new BigDecimal("1E+3")), List.of(), null);

        assertArrayEquals(
                CODEC.encodeWithVersion(call, 0), SchemaJson.of(CODEC.schema()).fromJson(json, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    headers      | {"headers": "[]", "arguments": [], "result": null}
    headers      | {"headers": [], "arguments": [], "result": null}
    arguments[0] | {"headers": "{}", "arguments": ["null"], "result": null}
    result       | {"headers": "{}", "arguments": [], "result": ""}
    result       | {"headers": "{}", "arguments": []}
    """)
    void theSchemaAloneRejectsInvalidValues(String path, String json) {
        SchemaJson stored = SchemaJson.of(CODEC.schema());

        assertEquals(
                Optional.of(path),
                assertThrows(WirecordJsonException.class, () -> stored.fromJson(json, 0))
                        .fieldPath());
    }

    record Cell(
            @KafkaField(mapKey = true) int row,

            @KafkaField(mapKey = true, adapter = AsJson.class)
            Object column) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Sheet(List<Cell> cells) {}

    @Test
    void aCompositeMapKeyMayHaveAJsonValue() {
        Sheet sheet = new Sheet(List.of(new Cell(1, "a"), new Cell(1, List.of(2))));

        assertEquals(
                Optional.of(sheet.cells().get(1)),
                AsJsonFieldsTest_CellIndex.of(sheet.cells()).find(1, List.of(2)));
    }

    private static void assertEncoding(String bytes, Call call) {
        assertArrayEquals(bytes.getBytes(UTF_8), CODEC.encodeWithVersion(call, 0));
        assertEquals(call, CODEC.decodeWithVersion(bytes.getBytes(UTF_8)));
    }
}

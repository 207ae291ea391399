package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.json.AsJson;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the values that a source writes into a field with free-form JSON. */
class FreeFormJsonTest {

    private static final String TIMESTAMP = "2026-01-31T09:30:00.123Z";

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Measurement(@KafkaField(adapter = AsJson.class) Object details) {}

    private final WirecordConverter converter = converter(Measurement.class);

    private byte[] store(Object details) {
        return requireNonNull(converter.fromConnectData("t", null, Map.of("details", details)));
    }

    private Object storedJson(Object details) {
        return ((Struct) converter.toConnectData("t", store(details)).value()).get("details");
    }

    private static Date date(String instant) {
        return Date.from(Instant.parse(instant));
    }

    static Stream<Arguments> scalars() {
        Schema decimal = SchemaBuilder.struct()
                .name("io.debezium.data.VariableScaleDecimal")
                .field("scale", Schema.INT32_SCHEMA)
                .field("value", Schema.BYTES_SCHEMA)
                .build();
        return Stream.of(
                arguments(Schema.FLOAT32_SCHEMA, 19.99f, "19.99"),
                arguments(Timestamp.SCHEMA, date(TIMESTAMP), '"' + TIMESTAMP + '"'),
                arguments(org.apache.kafka.connect.data.Date.SCHEMA, date("2026-01-31T00:00:00Z"), "\"2026-01-31\""),
                arguments(Time.SCHEMA, date("1970-01-01T09:30:00Z"), "\"09:30:00\""),
                arguments(SchemaBuilder.int32().name("io.debezium.time.Date").build(), 20_484, "20484"),
                arguments(decimal, new Struct(decimal).put("scale", 2).put("value", new byte[] {120}), "1.20"));
    }

    @ParameterizedTest
    @MethodSource("scalars")
    void storesScalarsInStructsArraysAndMaps(Schema schema, Object value, String json) {
        Schema container = SchemaBuilder.struct()
                .field("a", schema)
                .field("b", SchemaBuilder.array(schema).build())
                .field("c", SchemaBuilder.map(Schema.STRING_SCHEMA, schema).build())
                .build();
        Struct details =
                new Struct(container).put("a", value).put("b", List.of(value)).put("c", Map.of("d", value));

        assertEquals("{\"a\":%s,\"b\":[%s],\"c\":{\"d\":%s}}".formatted(json, json, json), storedJson(details));
    }

    @Test
    void floatsHaveTheBytesOfAJavaProducer() {
        Map<String, Object> details = Map.of("readings", List.of(0.1f, 21f, 1e20f));

        assertArrayEquals(bytes(new Measurement(details)), store(details));
    }

    @Test
    void aDateWithoutASchemaIsATimestamp() {
        assertEquals('"' + TIMESTAMP + '"', storedJson(date(TIMESTAMP)));
        assertEquals("[\"" + TIMESTAMP + "\"]", storedJson(List.of(date(TIMESTAMP))));
    }

    static Stream<Arguments> invalidValues() {
        return Stream.of(
                arguments(Float.NaN, "a JSON number must be finite, but was NaN"),
                arguments(new byte[1], "expected a Struct, Map, List, String, Number, Boolean or Date, but was byte[]"),
                arguments(Map.of(1, 2), "the keys of a map in free-form JSON must be strings"));
    }

    @ParameterizedTest
    @MethodSource("invalidValues")
    void anErrorHasThePathOfTheValue(Object value, String reason) {
        DataException error = assertThrows(DataException.class, () -> store(Map.of("a", List.of(1, value))));

        assertTrue(error.toString().endsWith("details.a[1]: " + reason), error::toString);
    }
}

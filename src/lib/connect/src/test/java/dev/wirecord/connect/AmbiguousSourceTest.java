package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.json.AsJson;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a source's value with two meanings is rejected, and is accepted if its schema decides. */
class AmbiguousSourceTest {

    @KafkaEvent(byName = false)
    record Opening(LocalTime column) {}

    @KafkaEvent(byName = false)
    record Attribute(@KafkaField(adapter = AsJson.class) Object column) {}

    private static final long MICROS = 34_200_000_000L;

    @Test
    void aTimeOfDayNeedsItsUnit() {
        Schema micros = SchemaBuilder.int64().name("io.debezium.time.MicroTime").build();

        assertRejected(Opening.class, Schema.INT64_SCHEMA, MICROS, "the unit of a number for a time of day is unknown");
        assertThrows(
                DataException.class,
                () -> converter(Opening.class).fromConnectData("t", null, Map.of("column", MICROS)));
        assertEquals(LocalTime.of(9, 30), convert(Opening.class, micros, MICROS).column());
        assertEquals(
                LocalTime.of(9, 30),
                convert(Opening.class, Schema.STRING_SCHEMA, "09:30:00").column());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10115", " -1.5e3 ", "true", "null", "\"quoted\""})
    void textThatIsAlsoAJsonScalarIsRejected(String text) {
        assertRejected(Attribute.class, Schema.STRING_SCHEMA, text, "the string is ambiguous");
    }

    @Test
    void aJsonColumnACastAndADocumentAreAccepted() {
        Schema json = SchemaBuilder.string().name("io.debezium.data.Json").build();

        assertEquals(10115, convert(Attribute.class, json, "10115").column());
        assertEquals(10115, convert(Attribute.class, Schema.INT32_SCHEMA, 10115).column());
        assertEquals(
                List.of("10115"),
                convert(Attribute.class, Schema.STRING_SCHEMA, "[\"10115\"]").column());
    }

    @Test
    void aCopyFromASinkKeepsItsScalars() {
        for (Object value : List.of(10115, "10115", true)) {
            byte[] stored = CodecRegistry.codecOf(Attribute.class).encodeWithVersion(new Attribute(value), 1);
            SchemaAndValue data = converter(Attribute.class).toConnectData("t", stored);

            assertArrayEquals(stored, converter(Attribute.class).fromConnectData("t", data.schema(), data.value()));
        }
    }

    private static void assertRejected(Class<?> type, Schema column, Object value, String reason) {
        String message = String.valueOf(assertThrows(DataException.class, () -> convert(type, column, value))
                .getMessage());
        assertTrue(message.contains("column: " + reason), message);
    }

    private static <T> T convert(Class<T> type, Schema column, Object value) {
        Schema row = SchemaBuilder.struct().field("column", column).build();
        byte[] stored = converter(type).fromConnectData("t", row, new Struct(row).put("column", value));
        return CodecRegistry.codecOf(type).decodeWithVersion(stored);
    }
}

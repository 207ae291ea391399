package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.support.Page;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.ReplaceField;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schemas and values of {@link #ROW} and the heartbeat are those of Debezium 3.6 for PostgreSQL 18. */
class DebeziumTest {

    /** The columns are text, timestamptz, timestamp, timestamp(3), date, time, timetz, interval, numeric and so on. */
    private static final String ROW = """
            {"schema": {"type": "struct", "name": "shop.public.orders.Value", "fields": [
              {"field": "first_name", "type": "string", "optional": true},
              {"field": "placed", "type": "string", "optional": true, "name": "io.debezium.time.ZonedTimestamp"},
              {"field": "made", "type": "int64", "optional": true, "name": "io.debezium.time.MicroTimestamp"},
              {"field": "made3", "type": "int64", "optional": true, "name": "io.debezium.time.Timestamp"},
              {"field": "due", "type": "int32", "optional": true, "name": "io.debezium.time.Date"},
              {"field": "cutoff", "type": "int64", "optional": true, "name": "io.debezium.time.MicroTime"},
              {"field": "opens", "type": "string", "optional": true, "name": "io.debezium.time.ZonedTime"},
              {"field": "term", "type": "int64", "optional": true, "name": "io.debezium.time.MicroDuration"},
              {"field": "total", "type": "struct", "optional": true, "name": "io.debezium.data.VariableScaleDecimal",
               "fields": [{"field": "scale", "type": "int32"}, {"field": "value", "type": "bytes"}]},
              {"field": "price", "type": "bytes", "optional": true, "name": "org.apache.kafka.connect.data.Decimal",
               "parameters": {"scale": "2", "connect.decimal.precision": "10"}},
              {"field": "note", "type": "string", "optional": true, "default": "none"},
              {"field": "ref", "type": "string", "optional": true, "name": "io.debezium.data.Uuid"}]},
             "payload": {"first_name": "Ann", "placed": "2026-01-31T10:00:00.123456Z", "made": 1769853600123456,
              "made3": 1769853600123, "due": 20485, "cutoff": 34200000001, "opens": "09:30:00Z", "term": 93600001500,
              "total": {"scale": 1, "value": "AMc="}, "price": "AfQ=", "note": null,
              "ref": "00000000-0000-0001-0000-000000000002"}}
            """;

    private static final String HEARTBEAT = """
            {"schema": {"type": "struct", "name": "io.debezium.connector.common.Heartbeat",
              "fields": [{"field": "ts_ms", "type": "int64"}]},
             "payload": {"ts_ms": 1798536846423}}
            """;

    @KafkaEvent(byName = false)
    record Row(
            String first_name,
            Instant placed,
            LocalDateTime made,
            LocalDateTime made3,
            LocalDate due,
            LocalTime cutoff,
            LocalTime opens,
            Duration term,
            BigDecimal total,
            BigDecimal price,
            @Nullable String note,
            UUID ref) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Columns(
            Optional<Instant> at,
            Optional<Duration> term,
            Optional<LocalDate> day,
            Optional<LocalTime> time,
            Optional<LocalDateTime> local,
            Optional<Long> number) {}

    private static final Row EXPECTED = new Row(
            "Ann",
            Instant.parse("2026-01-31T10:00:00.123456Z"),
            LocalDateTime.parse("2026-01-31T10:00:00.123456"),
            LocalDateTime.parse("2026-01-31T10:00:00.123"),
            LocalDate.parse("2026-02-01"),
            LocalTime.parse("09:30:00.000001"),
            LocalTime.parse("09:30"),
            Duration.parse("P1DT2H0.0015S"),
            new BigDecimal("19.9"),
            new BigDecimal("5.00"),
            null,
            new UUID(1, 2));

    @Test
    void anEventGetsEveryColumnExactly() {
        SchemaAndValue row = parse(ROW);

        for (String precision : List.of("nanos", "millis")) {
            assertArrayEquals(
                    DebeziumTest_RowCodec.INSTANCE.encodeWithVersion(EXPECTED, 1),
                    converter(Row.class, "time.precision", precision).fromConnectData("t", row.schema(), row.value()));
        }
    }

    @Test
    void theManualsTransformationKeepsNull() throws IOException {
        Properties manual = new Properties();
        manual.load(new StringReader(Page.read("reference/connect.md")
                .section("Sources")
                .blocks("properties")
                .get(0)));
        Map<String, Object> configs = new HashMap<>();
        manual.forEach((name, value) -> configs.put(name.toString().replace("transforms.fields.", ""), value));
        SchemaAndValue row = parse(ROW);

        try (ReplaceField<SourceRecord> fields = new ReplaceField.Value<>()) {
            fields.configure(configs);
            SourceRecord record = fields.apply(new SourceRecord(Map.of(), Map.of(), "t", row.schema(), row.value()));

            assertArrayEquals(
                    DebeziumTest_RowCodec.INSTANCE.encodeWithVersion(EXPECTED, 1),
                    converter(Row.class).fromConnectData("t", record.valueSchema(), record.value()));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at     | ZonedTimestamp | 2026-01-31T11:00:00.123456+01:00 | 2026-01-31T10:00:00.123Z
            at     | MicroTimestamp | -1                               | 1969-12-31T23:59:59.999Z
            at     | NanoTimestamp  | 1999999999                       | 1970-01-01T00:00:01.999Z
            term   | MicroDuration  | -1999                            | PT-0.001S
            term   | NanoDuration   | 1999999                          | PT0.001S
            term   | Interval       | P0Y0M1DT2H0M0.0015S              | PT26H0.001S
            """)
    void truncatesOnlyOnRequest(String field, String type, String value, String expected) {
        Struct row = row(field, type, value);

        assertTrue(failure(converter(Columns.class), row).contains("would be truncated"));
        assertColumn(field, expected, converter(Columns.class, "time.precision", "millis"), row);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at     | Timestamp      | 1500                        | 1970-01-01T00:00:01.500Z
            day    | Timestamp      | 86400000                    | 1970-01-02
            day    | IsoDate        | 2026-02-01Z                 | 2026-02-01
            time   | Time           | 1500                        | 00:00:01.500
            time   | NanoTime       | 1                           | 00:00:00.000000001
            time   | IsoTime        | 09:30:00.000001Z            | 09:30:00.000001
            term   | MicroTime      | 90000000000                 | PT25H
            local  | IsoTimestamp   | 2026-01-31T10:00:00.123456Z | 2026-01-31T10:00:00.123456
            number | MicroTimestamp | 1500                        | 1500
            """)
    void theNameFixesTheUnit(String field, String type, String value, String expected) {
        assertColumn(field, expected, converter(Columns.class), row(field, type, value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at    | Date           | 1                | expected epoch-millis, but was io.debezium.time.Date
            at    | MicroTime      | 1                | expected epoch-millis, but was io.debezium.time.MicroTime
            at    | Year           | 2026             | the unit of io.debezium.time.Year is unknown
            at    | ZonedTimestamp | infinity         | expected an ISO 8601 timestamp
            day   | MicroTimestamp | 1                | a date must be at midnight
            time  | MicroDuration  | 1                | expected time-nanos
            time  | MicroTime      | 86400000000      | NanoOfDay
            term  | Interval       | P0Y1M0DT0H0M0S   | months and years have no fixed length
            """)
    void rejectsAColumnWithAnotherMeaning(String field, String type, String value, String expected) {
        String message = failure(converter(Columns.class, "time.precision", "millis"), row(field, type, value));

        assertTrue(message.contains(field) && message.contains(expected), message);
    }

    @Test
    void heartbeatsAreWrittenAsJson() {
        SchemaAndValue beat = parse(HEARTBEAT);
        String json = "{\"ts_ms\":1798536846423}";

        assertEquals(json, text(converter(Row.class), "__debezium-heartbeat.shop", beat));
        assertEquals(json, text(converter(Row.class, "json.topics", "beat[.].*"), "beat.shop", beat));
    }

    @Test
    void aHeartbeatNeverEntersATopicOfMessages() {
        assertTrue(failure(converter(Row.class), (Struct) parse(HEARTBEAT).value())
                .contains("has heartbeats and should match the config json.topics"));
    }

    @Test
    void aSchemaChangeGetsTheHintAboutJsonTopics() {
        for (String name : new String[] {"mysql.SchemaChangeKey", "sqlserver.SchemaChangeValue"}) {
            Schema schema = SchemaBuilder.struct()
                    .name("io.debezium.connector." + name)
                    .field("databaseName", Schema.STRING_SCHEMA);

            assertTrue(failure(converter(Row.class), new Struct(schema).put("databaseName", "shop"))
                    .contains("has schema changes and should match the config json.topics"));
        }
    }

    private static String text(WirecordConverter converter, String topic, SchemaAndValue data) {
        return new String(requireNonNull(converter.fromConnectData(topic, data.schema(), data.value())), UTF_8);
    }

    private static void assertColumn(String field, String expected, WirecordConverter converter, Struct row) {
        Columns read = DebeziumTest_ColumnsCodec.INSTANCE.decodeWithVersion(
                requireNonNull(converter.fromConnectData("t", row.schema(), row)));

        assertTrue(read.toString().contains(field + "=Optional[" + expected + "]"), read::toString);
    }

    private static Struct row(String field, String type, String value) {
        boolean isNumber = value.matches("-?[0-9]+");
        Schema column = (isNumber ? SchemaBuilder.int64() : SchemaBuilder.string()).name("io.debezium.time." + type);
        return new Struct(SchemaBuilder.struct().field(field, column))
                .put(field, isNumber ? Long.valueOf(value) : value);
    }

    private static String failure(WirecordConverter converter, Struct row) {
        return String.valueOf(assertThrows(DataException.class, () -> converter.fromConnectData("t", row.schema(), row))
                .getMessage());
    }

    private static SchemaAndValue parse(String json) {
        try (JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("replace.null.with.default", "false"), /* isKey= */ false);
            return converter.toConnectData("t", json.getBytes(UTF_8));
        }
    }
}

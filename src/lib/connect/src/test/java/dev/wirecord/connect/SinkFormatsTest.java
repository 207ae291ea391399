package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.connect.Messages.Awkward;
import dev.wirecord.connect.Messages.Marker;
import dev.wirecord.connect.Messages.Payment;
import dev.wirecord.connect.Messages.Refund;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import io.apicurio.registry.utils.converter.avro.AvroData;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.generic.GenericData;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.Flatten;
import org.apache.parquet.avro.AvroSchemaConverter;
import org.apache.parquet.schema.TypeUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Passes what a sink gets on to Avro, Parquet and the Flatten transformation. */
class SinkFormatsTest {

    private static final Awkward AWKWARD = new Awkward(
            new Payment.Cash(),
            Optional.of(new Marker()),
            Map.of(1, "a"),
            Map.of(2L, Map.of((short) 3, true)),
            Map.of("m", new Marker()),
            Set.of(new Payment.Cash(), new Payment.Card("t")),
            TaggedFields.EMPTY);

    sealed interface Method {
        @KafkaCode(0)
        record Cash() implements Method {}

        @KafkaCode(1)
        record Waived() implements Method {}

        @KafkaCode(2)
        record Card(String token) implements Method {}
    }

    @KafkaEvent(byName = false)
    record Bill(int id, Method payment, Instant at, LocalDate due, BigDecimal total) {}

    static Stream<Object> values() {
        return Stream.concat(SinkTest.values(), Stream.of(AWKWARD));
    }

    @ParameterizedTest
    @MethodSource("values")
    void convertsToAvroWithAndWithoutUnknownTags(Object value) {
        for (String keep : List.of("false", "true")) {
            toAvro(converter(value.getClass(), "keep.unknown.tags", keep).toConnectData("t", bytes(value)));
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    void convertsToParquetIsFlattenedAndIsWrittenBack(Object value) {
        for (String keep : List.of("false", "true")) {
            WirecordConverter converter = flat(value.getClass(), "keep.unknown.tags", keep);
            SchemaAndValue data = converter.toConnectData("t", bytes(value));

            TypeUtil.checkValidWriteSchema(new AvroSchemaConverter().convert(toAvro(data)));
            flatten(data).validate();
            assertArrayEquals(bytes(value), converter.fromConnectData("t", data.schema(), data.value()));
        }
    }

    @Test
    void onlyMapsThatAvroWouldConfuseGetAName() {
        Schema schema =
                converter(Awkward.class).toConnectData("t", bytes(AWKWARD)).schema();

        assertNull(schema.field("names").schema().name());
        assertNull(schema.field("markers").schema().name());
        assertEquals("FlagsEntry", schema.field("flags").schema().name());
    }

    /** Debezium's JDBC sink 3.6 made the columns of a PostgreSQL table from this schema. */
    @Test
    void eachCaseIsAnotherRow() {
        WirecordConverter converter = flat(Bill.class, "time.precision", "millis", "decimal.scale", "2");
        List<Struct> rows = Stream.of(new Method.Cash(), new Method.Waived(), new Method.Card("t"))
                .map(method -> new Bill(7, method, Instant.EPOCH, LocalDate.EPOCH, BigDecimal.ONE))
                .map(bill -> SinkFormatsTest_BillCodec.INSTANCE.encodeWithVersion(bill, 1))
                .map(stored -> flatten(converter.toConnectData("t", stored)))
                .toList();

        assertEquals(
                List.of("cash null", "waived null", "card t"),
                rows.stream()
                        .map(row -> row.get("payment.type") + " " + row.get("payment.card.token"))
                        .toList());
        assertEquals(
                List.of(
                        "id INT32",
                        "payment.type STRING",
                        "payment.card.token STRING",
                        "at org.apache.kafka.connect.data.Timestamp",
                        "due org.apache.kafka.connect.data.Date",
                        "total org.apache.kafka.connect.data.Decimal"),
                rows.get(0).schema().fields().stream()
                        .map(field -> field.name() + " "
                                + (field.schema().name() == null
                                        ? field.schema().type()
                                        : field.schema().name()))
                        .toList());
    }

    @Test
    void anEmptyRecordDiffersFromNull() {
        assertEquals(
                "Marker",
                flatten(flat(Awkward.class).toConnectData("t", bytes(AWKWARD))).get("marker.type"));
    }

    @Test
    void anUnknownCaseIsNamedByItsCode() {
        byte[] stored = bytes(
                new Refund(BigDecimal.ONE, new Payment.Other(TaggedFields.of(TaggedField.of(5, (byte) 1, (byte) 0)))));
        WirecordConverter converter = flat(Refund.class, "keep.unknown.tags", "true");
        SchemaAndValue data = converter.toConnectData("t", stored);

        assertEquals("5", flatten(data).get("payment.type"));
        assertArrayEquals(stored, converter.fromConnectData("t", data.schema(), data.value()));
    }

    @Test
    void aSourcesDiscriminatorMustAgreeWithItsCase() {
        WirecordConverter converter = flat(Refund.class);

        for (Map<String, ?> payment : List.of(
                Map.of("type", "cheque"),
                Map.of("type", "card"),
                Map.of("type", "cash", "card", Map.of("token", "t")))) {
            assertThrows(
                    DataException.class,
                    () -> converter.fromConnectData("t", null, Map.of("amount", 1, "payment", payment)),
                    payment::toString);
        }
    }

    @Test
    void rejectsADiscriminatorThatIsAlsoACase() {
        assertEquals(
                "Invalid config sealed.discriminator: Payment already has a field named card",
                assertThrows(ConfigException.class, () -> converter(Refund.class, "sealed.discriminator", "card"))
                        .getMessage());
    }

    private static WirecordConverter flat(Class<?> type, String... configs) {
        return converter(
                type,
                Stream.concat(Stream.of("sealed.discriminator", "type", "map.format", "entries"), Stream.of(configs))
                        .toArray(String[]::new));
    }

    private static org.apache.avro.Schema toAvro(SchemaAndValue data) {
        AvroData avro = new AvroData(10);
        // A registry gets the text, which can define each name only once.
        org.apache.avro.Schema schema = new org.apache.avro.Schema.Parser()
                .parse(avro.fromConnectSchema(data.schema()).toString());
        assertTrue(GenericData.get().validate(schema, avro.fromConnectData(data.schema(), data.value())));
        return schema;
    }

    private static Struct flatten(SchemaAndValue data) {
        try (Flatten<SinkRecord> flatten = new Flatten.Value<>()) {
            flatten.configure(Map.of());
            return (Struct) flatten.apply(new SinkRecord("t", 0, null, null, data.schema(), data.value(), 0))
                    .value();
        }
    }
}

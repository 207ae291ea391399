package dev.wirecord.connect;

import static dev.wirecord.annotation.MessageType.DATA;
import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.type.OpenEnum;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.junit.jupiter.api.Test;

/** Converts the values of one generation of a record with the schema of another. */
class GenerationsTest {

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record First(int id, String fax, @KafkaField(tag = 0) String email) {}

    @KafkaMessage(type = DATA, versions = "0-2", flexible = "0+", latestVersionUnstable = true)
    record Next(
            int id,
            @KafkaField(versions = "2+") int draft,
            @KafkaField(tag = 1, versions = "1+") boolean gift) {
        @KafkaRetired
        record Retired(
                @KafkaField(after = "id") String fax,
                @KafkaField(tag = 0) String email) {}
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Cart(List<Line> lines) {
        record Line(int count) {}
    }

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record TaggedCart(List<TaggedLine> lines) {
        record TaggedLine(int count, @KafkaField(tag = 0) int discount) {}
    }

    @KafkaMessage(type = DATA, versions = "0-2", flexible = "0+")
    record VersionedCart(@KafkaField(versions = "2+") int total) {}

    @KafkaMessage(type = DATA, versions = "0-1", flexible = "0+")
    record Shift(OpenEnum<DayOfWeek> day) {}

    @Test
    void aNewTagRaisesTheSchemaVersion() {
        List<Record> carts = List.of(new Cart(List.of()), new TaggedCart(List.of()), new VersionedCart(1));

        assertEquals(List.of(10_000, 10_001, 20_000), schemaVersions(carts));
    }

    private static List<Integer> schemaVersions(List<Record> values, String... configs) {
        return values.stream()
                .map(value -> converter(value.getClass(), configs)
                        .toConnectData("t", bytes(value))
                        .schema()
                        .version())
                .toList();
    }

    @Test
    void aForeignEnumNameMeansItsConstantButACopyKeepsItsBytes() {
        WirecordConverter converter = converter(Shift.class);
        byte[] stored = bytes(new Shift(OpenEnum.unknown("monday")));
        SchemaAndValue data = converter.toConnectData("t", stored);

        assertEquals("Struct{day=monday}", data.value().toString());
        assertArrayEquals(stored, converter.fromConnectData("t", data.schema(), data.value()));
        assertArrayEquals(
                bytes(new Shift(OpenEnum.of(DayOfWeek.MONDAY))),
                converter.fromConnectData("t", null, Map.of("day", "monday ")));
    }

    @Test
    void anUnknownTagStaysInItsVersion() {
        byte[] stored = bytes(new Next(7, 0, true));
        WirecordConverter converter = converter(First.class, "keep.unknown.tags", "true");
        SchemaAndValue data = converter.toConnectData("t", stored);

        assertArrayEquals(stored, converter.fromConnectData("t", data.schema(), data.value()));
        assertTrue(
                failure(converter(First.class, "version", "0-0"), data.value()).contains("read in version 1"));
        assertNull(converter(First.class).toConnectData("t", stored).schema().field("_version"));
    }

    @Test
    void aSinkKeepsTheColumnsOfRetiredAndDraftFieldsAndASourceWritesTheSerdesBytes() {
        WirecordConverter converter = converter(Next.class);
        SchemaAndValue data = converter.toConnectData("t", bytes(new First(7, "123", "a@b")));

        assertEquals(
                List.of("id", "fax", "draft", "gift", "email"),
                data.schema().fields().stream().map(Field::name).toList());
        assertEquals(
                "Struct{id=7,fax=123,draft=0,gift=false,email=a@b}",
                data.value().toString());
        assertArrayEquals(bytes(new Next(7, 0, false)), converter.fromConnectData("t", data.schema(), data.value()));
    }

    @Test
    void aDraftIsWrittenOnlyIfTheRangeNamesIt() {
        Map<String, Integer> value = Map.of("id", 7, "draft", 1);

        assertTrue(
                failure(converter(Next.class), value).endsWith("version 2 is a draft, which an open range excludes"));
        assertArrayEquals(
                GenerationsTest_NextCodec.INSTANCE.encodeWithVersion(new Next(7, 1, false), 2),
                converter(Next.class, "version", "0-2").fromConnectData("t", null, value));
    }

    private static String failure(WirecordConverter converter, Object value) {
        return String.valueOf(assertThrows(DataException.class, () -> converter.fromConnectData("t", null, value))
                .getMessage());
    }
}

package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The readable form of each Java type. Every field is tagged, so that a case names only one. JSON has single quotes. */
class ReadableValuesTest {

    enum Unit {
        @KafkaCode(0)
        MB,
        @KafkaCode(1)
        Mb
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Fields(
            @KafkaField(tag = 0) UUID id,
            @KafkaField(tag = 1) BigDecimal total,
            @KafkaField(tag = 2) Instant at,
            @KafkaField(tag = 3) Duration timeout,
            @KafkaField(tag = 4) LocalDate due,
            @KafkaField(tag = 5) LocalTime cutoff,

            @KafkaField(tag = 6, adapter = ExactInstant.class)
            Instant exact,

            @KafkaField(tag = 7) LocalDateTime local,
            @KafkaField(tag = 8) OffsetDateTime offset,
            @KafkaField(tag = 9) ZonedDateTime zoned,
            @KafkaField(tag = 10) float weight,
            @KafkaField(tag = 11) OptionalInt priority,
            @KafkaField(tag = 12, absent = "-1") Optional<Instant> paidAt,
            @KafkaField(tag = 13) Map<Integer, String> names,
            @KafkaField(tag = 14) Map<UUID, Unit> units,
            @KafkaField(tag = 15) Unit unit,
            TaggedFields unknown) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Optionals(
            Optional<String> note,
            OptionalInt lag,
            @KafkaField(absent = "-1") OptionalInt epoch,
            Optional<List<String>> labels,
            @KafkaField(nullable = "0+") @Nullable Long count,
            String name) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Blobs(Map<ByteBuffer, Integer> sizes) {}

    private final WirecordJson<Fields> wire = WirecordJson.of(Fields.class);
    private final WirecordJson<Fields> readable = wire.withReadableValues();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id       | 'AAAAAAAAAAAAAAAAAAAAAQ'           | '00000000-0000-0000-0000-000000000001'
            total    | {'scale':2,'unscaled':'B88='}      | 19.99
            total    | {'scale':3,'unscaled':'ThY='}      | 19.990
            total    | {'scale':2,'unscaled':''}          | 0.00
            total    | {'scale':8,'unscaled':'/w=='}      | -0.00000001
            total    | {'scale':-3,'unscaled':'AQ=='}     | 1E+3
            total    | {'scale':-400,'unscaled':'AQ=='}   | '1E+400'
            total    | {'scale':9000,'unscaled':'AQ=='}   | 1E-9000
            at       | 1700000000001                      | '2023-11-14T22:13:20.001Z'
            at       | -1000                              | '1969-12-31T23:59:59Z'
            timeout  | -1500                              | 'PT-1.5S'
            due      | 365                                | '1971-01-01'
            cutoff   | 3600000000000                      | '01:00:00'
            exact    | {'seconds':1,'nanos':2}            | '1970-01-01T00:00:01.000000002Z'
            local    | {'seconds':60,'nanos':0}           | '1970-01-01T00:01:00'
            offset   | {'seconds':0,'nanos':0,'offsetSeconds':3600}   | '1970-01-01T01:00:00+01:00'
            zoned    | {'seconds':0,'nanos':0,'zone':'Europe/Paris'}  | '1970-01-01T01:00:00+01:00[Europe/Paris]'
            weight   | 0.10000000149011612                | 0.1
            priority | {'value':7}                        | 7
            paidAt   | 0                                  | '1970-01-01T00:00:00Z'
            names    | [{'key':-1,'value':'a'},{'key':2,'value':''}]  | {'-1':'a','2':''}
            units    | [{'key':'AAAAAAAAAAAAAAAAAAAAAQ','value':1}]   | {'00000000-0000-0000-0000-000000000001':'Mb'}
            """)
    void bothFormsAreTheSameValue(String name, String wireForm, String readableForm) {
        Fields value = wire.fromJson(member(name, wireForm), 0);

        assertEquals(value, wire.fromJson(member(name, readableForm), 0));
        assertEquals(member(name, wireForm), wire.toJson(value, 0));
        assertEquals(member(name, readableForm), readable.toJson(value, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id     | '0000000A-0000-0000-0000-00000000000B' | '0000000a-0000-0000-0000-00000000000b'
            total  | '19.90'                                | 19.90
            total  | 20                                     | 20
            total  | 0.1234567890123456789012345678901      | 0.1234567890123456789012345678901
            total  | 1e400                                  | '1E+400'
            at     | '2024-01-31T10:30+01:00'               | '2024-01-31T09:30:00Z'
            at     | '2024-01-31t09:30:00.120000z'          | '2024-01-31T09:30:00.120Z'
            at     | '2024-01-31 10:30:00+01'               | '2024-01-31T09:30:00Z'
            offset | '2024-01-31T09:30:00.000-0500'         | '2024-01-31T09:30:00-05:00'
            local  | '2024-01-31 09:30'                     | '2024-01-31T09:30:00'
            cutoff | '09:30'                                | '09:30:00'
            zoned  | '2024-10-27T02:30+01:00[Europe/Paris]' | '2024-10-27T02:30:00+01:00[Europe/Paris]'
            zoned  | '2024-10-27T02:30+02:00[Europe/Paris]' | '2024-10-27T02:30:00+02:00[Europe/Paris]'
            names  | {'2':'b','1':'a'}                      | {'1':'a','2':'b'}
            """)
    void acceptsOtherSpellings(String name, String input, String output) {
        assertEquals(member(name, output), readable.toJson(wire.fromJson(member(name, input), 0), 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            at      | '2024-01-31T09:30:00'                  | is ambiguous: it has no UTC offset
            at      | '2024-01-31'                           | is ambiguous: it has no time of day
            at      | 1700000000.5                           | is ambiguous: its unit is unknown
            at      | '2024-01-31T09:30:00.000001Z'          | would be truncated
            at      | '+999999999-01-01T00:00:00Z'           | out of range for int64 milliseconds
            at      | '1700000000'                           | expected an ISO 8601 timestamp
            exact   | 1700000000                             | is ambiguous: its unit is unknown
            timeout | 'P1M'                                  | is ambiguous: months and years
            timeout | 'PT0.0001S'                            | would be truncated
            due     | '2024-01-31T23:30:00Z'                 | is ambiguous: the field cannot hold its UTC offset
            due     | '01/02/2024'                           | expected an ISO 8601 date
            due     | '2023-02-29'                           | expected an ISO 8601 date
            local   | '2024-01-31T09:30:00+01:00'            | is ambiguous: the field cannot hold its UTC offset
            offset  | '2024-01-31T09:30+01:00[Europe/Paris]' | is ambiguous: the field cannot hold its time zone
            zoned   | '2024-10-27T02:30[Europe/Paris]'       | is ambiguous: it has no UTC offset
            zoned   | '2024-01-31T09:30+05:00[Europe/Paris]' | is ambiguous: the offset of Europe/Paris
            paidAt  | '1969-12-31T23:59:59.999Z'             | is ambiguous: its wire value -1 is reserved
            unit    | 'mb'                                   | is ambiguous: it matches MB and Mb
            id      | '1-1-1-1-1'                            | expected a uuid
            id      | '+0000000-0000-0000-0000-000000000001' | expected a uuid
            id      | 'AAAAAAAAAAAAAAAAAAAA=='               | expected a uuid
            total   | '19,99'                                | expected a decimal
            total   | '1e999999999'                          | scale must be from -10000 to 10000
            total   | null                                   | found null, expected a decimal
            priority | 7.5                                   | expected an int32
            """)
    void rejectsWhatIsAmbiguousOrInvalid(String name, String input, String reason) {
        SchemaJson bySchema =
                SchemaJson.of(CodecRegistry.load().codec(Fields.class).schema());
        String json = member(name, input);

        for (Executable read : List.<Executable>of(() -> wire.fromJson(json, 0), () -> bySchema.fromJson(json, 0))) {
            WirecordJsonException error = assertThrows(WirecordJsonException.class, read);
            assertEquals(Optional.of(name), error.fieldPath());
            assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
        }
    }

    @Test
    void errorsInAMapNameTheKey() {
        assertEquals(
                Optional.of("names[\"x\"]"),
                failure(member("names", "{'x':'a'}")).fieldPath());
        assertEquals(
                Optional.of("names[\"1\"]"), failure(member("names", "{'1':1}")).fieldPath());
        assertEquals(
                OptionalInt.of(1), failure(member("names", "{'1':'a','1':'b'}")).line());
        assertEquals(
                Optional.of("names[1].key"),
                failure(member("names", "{'1':'a','01':'b'}")).fieldPath());
    }

    @Test
    void readsAKeyAboveJacksonsDefaultNameLimit() {
        // The limit is 50,000 characters.
        Blobs blobs = new Blobs(Map.of(ByteBuffer.allocate(60_000), 1));
        WirecordJson<Blobs> json = WirecordJson.of(Blobs.class).withReadableValues();

        assertEquals(blobs, json.fromJson(json.toJson(blobs, 0), 0));
    }

    @Test
    void aFloatThatIsRoundedTwiceKeepsItsValue() {
        Fields value = wire.fromJson(member("weight", Double.toString(7.038531E-26f)), 0);

        assertEquals(7.038531E-26f, wire.fromJson(readable.toJson(value, 0), 0).weight());
    }

    @Test
    void anEmptyOptionalIsNullOrOmitted() {
        WirecordJson<Optionals> json = WirecordJson.of(Optionals.class).withReadableValues();
        Optionals empty =
                new Optionals(Optional.empty(), OptionalInt.empty(), OptionalInt.empty(), Optional.empty(), null, "a");
        String nulls = "{'note':null,'lag':null,'epoch':null,'labels':null,'count':null,'name':'a'}".replace('\'', '"');

        assertEquals(nulls, json.toJson(empty, 0));
        assertEquals(empty, json.fromJson(nulls, 0));
        assertEquals(empty, json.fromJson(member("name", "'a'"), 0));
        assertEquals(
                Optional.of("name"),
                assertThrows(WirecordJsonException.class, () -> json.fromJson("{}", 0))
                        .fieldPath());
    }

    @Test
    void unknownTaggedFieldsSurvive() {
        String json = member("_unknownTaggedFields", "{'16':'AQI=','300':''}");
        Fields value = wire.fromJson(json, 0);

        assertEquals(
                TaggedFields.of(
                        new TaggedField(16, ByteBuffer.wrap(new byte[] {1, 2})),
                        new TaggedField(300, ByteBuffer.allocate(0))),
                value.unknown());
        assertEquals(json, readable.toJson(value, 0));
        assertEquals(json, wire.toJson(value, 0));
        for (String invalid : List.of("{'15':''}", "{'-1':''}", "{'2147483648':''}", "{'16':'!'}", "[]")) {
            String path =
                    failure(member("_unknownTaggedFields", invalid)).fieldPath().orElseThrow();
            assertTrue(path.startsWith("_unknownTaggedFields"), path);
        }
    }

    @Test
    void aTagThatWasUnknownToTheWriterIsReadAsItsField() {
        String json = member("_unknownTaggedFields", "{'4':'AAABbQ=='}");

        assertEquals(LocalDate.of(1971, 1, 1), wire.fromJson(json, 0).due());
        assertEquals(
                Optional.of("due"), failure("{\"due\":0," + json.substring(1)).fieldPath());
    }

    @Test
    void withEnumNamesKeepsReadableValues() {
        String json = member("total", "1.5");

        assertEquals(json, readable.withEnumNames().toJson(wire.fromJson(json, 0), 0));
    }

    private WirecordJsonException failure(String json) {
        return assertThrows(WirecordJsonException.class, () -> wire.fromJson(json, 0));
    }

    private static String member(String name, String value) {
        return ("{'" + name + "':" + value + "}").replace('\'', '"');
    }
}

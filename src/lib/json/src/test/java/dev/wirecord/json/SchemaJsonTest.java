package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.json.internal.BodyEncoder;
import dev.wirecord.json.internal.JsonSource;
import dev.wirecord.json.internal.MessageForms;
import dev.wirecord.json.internal.MissingFields;
import dev.wirecord.schema.Versions;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Converts stored values without their classes. The expected bytes are those of the generated codecs. */
class SchemaJsonTest {

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}
    }

    sealed interface Delivery {
        @KafkaCode(0)
        record Post() implements Delivery {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Delivery {}
    }

    record Address(String city, @KafkaField(versions = "3+") String country) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-3", flexible = "2+")
    record Sale(
            @KafkaField(tag = 0, tagged = "2+") String coupon,
            long id,
            @KafkaField(versions = "1+") BigDecimal discount,
            @KafkaField(versions = "1+") Optional<Instant> paidAt,
            @KafkaField(versions = "2+") Address address,
            @KafkaField(versions = "3+", ignorable = true) String comment,
            @KafkaField(nullable = "1+") @Nullable String customer) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Checked(
            @KafkaField(tag = 0) Status status,
            @KafkaField(tag = 1) OpenEnum<Status> open,
            @KafkaField(tag = 2) Optional<DayOfWeek> day,
            @KafkaField(tag = 3) Optional<Payment> payment,
            @KafkaField(tag = 4) Optional<Delivery> delivery,
            @KafkaField(tag = 5) Set<String> labels,
            @KafkaField(tag = 6) Map<Instant, Integer> counts,
            @KafkaField(tag = 7) OffsetDateTime at,
            @KafkaField(tag = 8) LocalTime cutoff,
            @KafkaField(tag = 9) BigDecimal total,
            @KafkaField(tag = 10) List<Integer> numbers) {}

    private final MessageCodec<Sale> sales = CodecRegistry.load().codec(Sale.class);
    private final MessageCodec<Checked> checked = CodecRegistry.load().codec(Checked.class);
    private final SchemaJson saleJson = SchemaJson.of(sales.schema()).withReadableValues();
    private final SchemaJson checkedJson = SchemaJson.of(checked.schema()).withReadableValues();

    @ParameterizedTest
    @ValueSource(strings = {"0+", "1+", "0-0", "0-1", "0-2", "2-2", "3+"})
    void choosesTheVersionThatTheSerdeChooses(String text) {
        Versions range = Versions.parse(text);
        for (int bits = 0; bits < 1 << 7; bits++) {
            Sale sale = new Sale(
                    (bits & 1) == 0 ? "" : "free",
                    7,
                    (bits & 2) == 0 ? BigDecimal.ZERO : new BigDecimal("0.0"),
                    (bits & 4) == 0 ? Optional.empty() : Optional.of(Instant.EPOCH),
                    new Address((bits & 8) == 0 ? "" : "Oslo", (bits & 16) == 0 ? "" : "NO"),
                    (bits & 32) == 0 ? "" : "thanks",
                    (bits & 64) == 0 ? "ann" : null);
            String json = saleJson.toJson(sales.encodeWithVersion(sale, 3));

            byte[] expected;
            try {
                expected = sales.encodeWithVersion(
                        sale, sales.lowestVersionIn(range).applyAsInt(sale));
            } catch (UnsupportedVersionException e) {
                assertThrows(WirecordJsonException.class, () -> saleJson.fromJson(json, range), json);
                continue;
            }
            assertArrayEquals(expected, saleJson.fromJson(json, range), json);
        }
    }

    @Test
    void jsonOfAnEarlierGenerationStaysValidWithARange() {
        String json = json("{'id':7,'customer':'ann'}");
        Sale sale = new Sale("", 7, BigDecimal.ZERO, Optional.empty(), new Address("", ""), "", "ann");

        assertArrayEquals(sales.encodeWithVersion(sale, 0), saleJson.fromJson(json, Versions.parse("0+")));
        assertArrayEquals(sales.encodeWithVersion(sale, 3), saleJson.fromJson(json, Versions.parse("3+")));
        assertRejects("discount", "is missing", () -> saleJson.fromJson(json, 3));
        assertRejects("id", "is missing", () -> saleJson.fromJson("{}", Versions.parse("0+")));
    }

    @Test
    void taggedFieldsAreInDeclarationOrder() {
        String json = json("{'coupon':'free','id':7,'discount':0,'paidAt':null,'address':{'city':''},'customer':null}");

        assertEquals(json, saleJson.toJson(saleJson.fromJson(json, 2)));
    }

    @Test
    void rejectsVersionsThatTheSchemaLacks() {
        for (String range : List.of("4+", "0-4", "none")) {
            assertThrows(UnsupportedVersionException.class, () -> saleJson.fromJson("{}", Versions.parse(range)));
        }
        assertThrows(UnsupportedVersionException.class, () -> saleJson.fromJson("{}", -1));
        assertEquals(
                "Sale: unsupported version; the data has version 4 and the schema has versions 0-3",
                assertThrows(UnsupportedVersionException.class, () -> saleJson.toJson(new byte[] {0, 4}))
                        .getMessage());
    }

    @Test
    void malformedBytesGetTheFieldAndOffsetThatTheCodecReports() {
        byte[] whole = saleJson.fromJson(json("{'id':7,'customer':'ann','coupon':'free'}"), Versions.parse("0+"));
        for (int length = 0; length <= whole.length + 1; length++) {
            byte[] bytes = Arrays.copyOf(whole, length);
            if (length != whole.length) {
                MalformedMessageException expected =
                        assertThrows(MalformedMessageException.class, () -> sales.decodeWithVersion(bytes));
                MalformedMessageException actual =
                        assertThrows(MalformedMessageException.class, () -> saleJson.toJson(bytes));
                assertEquals(expected.fieldPath(), actual.fieldPath(), expected.getMessage());
                assertEquals(expected.offset(), actual.offset(), expected.getMessage());
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'status':9}                                        | status     | the unknown code 9, expected NEW, PAID
            {'day':'SOMEDAY'}                                   | day        | FRIDAY
            {'payment':{}}                                      | payment    | 0 cases, expected exactly one of card, cash
            {'payment':{'cash':{},'card':{'token':''}}}         | payment    | 2 cases
            {'payment':{'_unknownTaggedFields':{'5':'AQA='}}}   | payment    | an unknown case
            {'labels':['b','a','b']}                            | labels[2]  | duplicate element
            {'counts':{'0':1,'1970-01-01T00:00:00Z':2}}         | counts[1]  | duplicate key
            {'at':{'seconds':0,'nanos':-1,'offsetSeconds':0}}   | at         | nanos must be
            {'cutoff':-1}                                       | cutoff     | out of range
            {'total':{'scale':10001,'unscaled':''}}             | total      | scale must be
            """)
    void rejectsWhatTheCodecWouldReject(String input, String path, String reason) {
        assertRejects(path, reason, () -> checkedJson.fromJson(json(input), 0));
        assertThrows(WirecordJsonException.class, () -> WirecordJson.of(checked).fromJson(json(input), 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'open':9}",
                "{'delivery':{'_unknownTaggedFields':{'5':'AQA='}}}",
                "{'payment':{'cash':{},'card':null}}",
                "{'total':{'unscaled':'AAAB','scale':2}}",
                "{'total':{'scale':0,'unscaled':'AA=='},'status':'NEW','labels':[]}"
            })
    void writesTheBytesOfTheCodec(String input) {
        byte[] expected = checked.encodeWithVersion(WirecordJson.of(checked).fromJson(json(input), 0), 0);

        assertArrayEquals(expected, checkedJson.fromJson(json(input), 0));
        assertArrayEquals(expected, checkedJson.fromJson(checkedJson.toJson(expected), 0));
    }

    @Test
    void showsTheWireValuesOfWhatHasNoReadableForm() {
        BodyEncoder unchecked = new BodyEncoder(new MessageForms(checked.schema()), MissingFields.OPTIONAL);
        String json = json(
                "{'counts':[{'key':'1970-01-01T00:00:00Z','value':1},{'key':'1970-01-01T00:00:00Z','value':2}],"
                        + "'at':{'seconds':0,'nanos':-1,'offsetSeconds':0},'cutoff':-1,'total':{'scale':2,'unscaled':'AAAB'}}");
        byte[] body = unchecked.encode(JsonSource.of(json), 0).bytes();

        assertEquals(
                json,
                checkedJson.toJson(
                        ByteBuffer.allocate(2 + body.length).put(2, body).array()));
    }

    @Test
    void hasNoLimitOnElementsLikeTheSerde() {
        String json = json("{'numbers':[" + "1,".repeat(1_000_000) + "1]}");

        assertEquals(json, checkedJson.toJson(checkedJson.fromJson(json, 0)));
    }

    @Test
    void syntaxErrorsHaveAPosition() {
        WirecordJsonException error =
                assertThrows(WirecordJsonException.class, () -> saleJson.fromJson("{\n\"id\" 7}", Versions.ALL));

        assertEquals(OptionalInt.of(2), error.line());
    }

    private static void assertRejects(String path, String reason, Executable conversion) {
        WirecordJsonException error = assertThrows(WirecordJsonException.class, conversion);
        assertEquals(Optional.of(path), error.fieldPath());
        assertTrue(String.valueOf(error.getMessage()).contains(reason), error.getMessage());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}

package dev.wirecord.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.logical.LogicalType.Kind;
import dev.wirecord.schema.Versions;
import dev.wirecord.support.Page;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks the codecs and {@link SchemaJson} against the test vectors of format.md. */
class FormatVectorsTest {

    private static final Path VECTORS = Path.of("src/test/resources/vectors");
    private static final HexFormat HEX = HexFormat.of();

    enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID
    }

    enum Region {
        EU,
        US
    }

    @KafkaValue
    record Sku(String value) {}

    record Point(int x) {}

    @KafkaEvent(byName = false, adapters = AsJson.class)
    record StoredScalars(
            boolean flag,
            byte tiny,
            short small,
            @KafkaField(type = WireType.UINT16) int port,
            @KafkaField(type = WireType.UINT32) long count,
            double ratio,
            float weight,
            Long id,
            UUID uuid,
            ByteBuffer data,
            URI link,
            KafkaError error,
            @KafkaField(adapter = LongText.class) String text,
            Object any,
            JsonNode node,
            Map<String, Object> labels) {}

    @KafkaEvent(byName = false)
    record StoredTimes(
            Instant at,
            Duration took,
            LocalDate day,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            List<BigDecimal> amounts) {}

    @KafkaEvent(byName = false)
    record StoredTexts(Currency currency, ZoneId zone, ZoneOffset offset, YearMonth month, MonthDay day, Period term) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Lease(
            String owner,
            Instant since,
            Duration term,
            List<Integer> ports,
            @KafkaField(absent = "-1") OptionalInt epoch,
            @KafkaField(nullable = "0+") @Nullable Point home,

            @KafkaField(tag = 0, versions = "1+", nullable = "1+") @Nullable Point away) {}

    @KafkaEvent(byName = false)
    record Sorted(
            Set<String> words,
            Set<Integer> numbers,
            Set<UUID> ids,
            Set<Point> points,
            Map<Sku, Integer> stock,
            Set<OpenEnum<Status>> statuses,
            List<OpenEnum<Region>> regions) {}

    @KafkaEvent(byName = false, versions = "1-3", latestVersionUnstable = true)
    record Purchase(
            int id,

            @KafkaField(versions = "2+", defaultValue = "web")
            String channel,

            @KafkaField(versions = "3+") int draft,
            @KafkaField(tag = 0, defaultValue = "0x10") int priority,
            @KafkaField(tag = 2, versions = "2+") String coupon,
            TaggedFields unknown) {
        @KafkaRetired
        record Retired(
                @KafkaField(after = "id") int fax,
                @KafkaField(tag = 1) int pager) {}
    }

    @KafkaEvent(byName = false)
    sealed interface Payment {
        @KafkaCode(0)
        record Card(String token, @KafkaField(tag = 0) int retries) implements Payment {}

        @KafkaCode(1)
        record Cash() implements Payment {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Payment {}
    }

    @KafkaEvent(byName = false)
    @SuppressWarnings("wirecord") // The vectors take the place of a wire lock.
    static final class Account {
        int number;
        int balance;

        @KafkaField(tag = 0)
        int limit;

        @KafkaField(tag = 200)
        int rating;

        TaggedFields unknown = TaggedFields.EMPTY;
    }

    @KafkaEvent(byName = true, typeId = false)
    record Parcel(
            String orderId,
            int count,
            @Nullable Long weight,
            @Nullable List<Point> stops,
            @Nullable Delivery delivery,
            TaggedFields unknown) {}

    sealed interface Delivery {
        record Pickup(String store) implements Delivery {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Delivery {}
    }

    @KafkaEvent(byName = false, versions = "1-2")
    record Reading(
            double value,
            @KafkaField(versions = "2+", ignorable = true) int hint,
            @KafkaField(tag = 0, defaultValue = "-0.0") double offset,
            @KafkaField(tag = 1) double drift,
            @KafkaField(tag = 2, defaultValue = "a\"b\\c\n") String label,
            @KafkaField(tag = 3) BigDecimal price,
            @KafkaField(tag = 4, adapter = AsJson.class) Object extra,
            @KafkaField(tag = 5) boolean flag,
            TaggedFields unknown) {}

    @KafkaEvent(byName = false)
    record Gauge(@KafkaField(tag = 0, defaultValue = "NaN") double limit) {}

    @KafkaEvent(byName = true, typeId = false)
    record Invocation(List<Object> arguments) {}

    @KafkaEvent(byName = true)
    record Shipment(String id, @KafkaField(tag = 0) String zone, TaggedFields unknown) {}

    @KafkaEvent(byName = true)
    sealed interface Alert {
        record Late(String id) implements Alert {}
    }

    record Entrant(byte rank, String name) {}

    @KafkaEvent(byName = false)
    record Ranking(Set<Entrant> entrants) {}

    private static final List<MessageCodec<?>> CODECS = List.of(
            FormatVectorsTest_StoredScalarsCodec.INSTANCE,
            FormatVectorsTest_StoredTimesCodec.INSTANCE,
            FormatVectorsTest_StoredTextsCodec.INSTANCE,
            FormatVectorsTest_LeaseCodec.INSTANCE,
            FormatVectorsTest_SortedCodec.INSTANCE,
            FormatVectorsTest_PurchaseCodec.INSTANCE,
            FormatVectorsTest_PaymentCodec.INSTANCE,
            FormatVectorsTest_AccountCodec.INSTANCE,
            FormatVectorsTest_ParcelCodec.INSTANCE,
            FormatVectorsTest_ReadingCodec.INSTANCE,
            FormatVectorsTest_GaugeCodec.INSTANCE,
            FormatVectorsTest_InvocationCodec.INSTANCE,
            FormatVectorsTest_ShipmentCodec.INSTANCE,
            FormatVectorsTest_AlertCodec.INSTANCE,
            FormatVectorsTest_RankingCodec.INSTANCE);

    @Test
    void theSchemasAreThoseOfTheCodecs() throws IOException {
        for (MessageCodec<?> codec : CODECS) {
            assertEquals(codec.schema(), SchemaFiles.read(file(codec)));
            assertEquals(SchemaPrinter.print(codec.schema()).lines().toList(), Files.readAllLines(file(codec)));
        }
    }

    @Test
    void codecsAndSchemaJsonAgreeWithEveryVector() throws IOException {
        for (String line : Files.readAllLines(VECTORS.resolve("vectors.jsonl"))) {
            JsonNode vector = new ObjectMapper().readTree(line);
            String name = vector.path("schema").asText();
            check(
                    CODECS.stream()
                            .filter(codec -> codec.name().equals(name))
                            .findFirst()
                            .orElseThrow(),
                    vector,
                    line);
        }
    }

    private static <T> void check(MessageCodec<T> codec, JsonNode vector, String line) {
        SchemaJson tool = SchemaJson.of(SchemaFiles.read(file(codec))).withReadableValues();
        byte[] stored = HEX.parseHex(vector.path("hex").asText());
        if (!vector.has("json")) {
            assertThrows(KafkaCodecException.class, () -> codec.decodeWithVersion(stored), line);
            if (codec.recordType() == Payment.class) {
                // The tool shows whichever cases are stored, so that an operator can inspect such a value.
                String shown = tool.toJson(stored);
                assertThrows(WirecordJsonException.class, () -> tool.fromJson(shown, 1), line);
            } else {
                assertThrows(KafkaCodecException.class, () -> tool.toJson(stored), line);
            }
            return;
        }
        // The last member is taken as text, because a tree would lose the scale of a decimal.
        String json = line.substring(line.indexOf("\"json\":") + "\"json\":".length(), line.length() - 1);
        Versions range = Versions.parse(vector.path("range").asText("1+"));
        String written = vector.path(vector.has("written") ? "written" : "hex").asText();
        T value = codec.decodeWithVersion(stored);
        int version = codec.lowestVersionIn(range).applyAsInt(value);

        assertEquals(json, tool.toJson(stored), line);
        assertEquals(written, HEX.formatHex(tool.fromJson(json, range)), line);
        assertEquals(written, HEX.formatHex(codec.encodeWithVersion(value, version)), line);
    }

    @Test
    void onlyToolsKeepUnknownTagsInDecimalsAndBesideASealedEvent() {
        String price = "0001" + "0000000000000000" + "0103";
        assertRewrites(
                FormatVectorsTest_ReadingCodec.INSTANCE,
                price + "0c01000000020307cf" + "01090101",
                price + "0901000000020307cf" + "00");
        assertRewrites(FormatVectorsTest_PaymentCodec.INSTANCE, "00010101020100" + "01090101", "00010101020100" + "00");
    }

    private static <T> void assertRewrites(MessageCodec<T> codec, String stored, String byCodec) {
        SchemaJson tool = SchemaJson.of(codec.schema()).withReadableValues();

        assertEquals(byCodec, HEX.formatHex(codec.encodeWithVersion(codec.decodeWithVersion(HEX.parseHex(stored)), 1)));
        assertEquals(stored, HEX.formatHex(tool.fromJson(tool.toJson(HEX.parseHex(stored)), 1)));
    }

    @Test
    void aCodecKeepsTheBitsOfANan() {
        MessageCodec<Gauge> codec = FormatVectorsTest_GaugeCodec.INSTANCE;
        String stored = "0001" + "010008" + "7ff8000000000001";

        assertEquals(stored, HEX.formatHex(codec.encodeWithVersion(codec.decodeWithVersion(HEX.parseHex(stored)), 1)));
    }

    @Test
    void thePictureHasTheBytesOfItsValue() {
        String picture = Page.read("reference/format.md")
                .section("A value")
                .blocks("text")
                .get(0);
        Parcel parcel = new Parcel("17", 2, null, null, null, TaggedFields.EMPTY);

        assertEquals(
                picture.lines()
                        .map(line -> line.substring(0, line.indexOf('|')).replace(" ", ""))
                        .collect(Collectors.joining()),
                HEX.formatHex(FormatVectorsTest_ParcelCodec.INSTANCE.encodeWithVersion(parcel, 1)));
    }

    @Test
    void thePageDerivesTheTagsOfTheSchemas() throws IOException {
        int tag =
                FormatVectorsTest_ParcelCodec.INSTANCE.schema().fields().get(0).tag();

        assertTrue(Page.read("reference/format.md").text().contains(" | " + tag + " | `95a122` |"));
    }

    @Test
    void thePageAndTheSchemasHaveEveryKind() throws IOException {
        String page = Page.read("reference/format.md").text();
        StringBuilder schemas = new StringBuilder();
        for (MessageCodec<?> codec : CODECS) {
            schemas.append(Files.readString(file(codec)).replace(']', ' '));
        }
        for (Kind kind : Kind.values()) {
            assertTrue(page.contains("\n| `" + kind.keyword() + "` |"), kind.keyword());
            assertTrue(schemas.indexOf("[wirecord: " + kind.keyword() + " ") >= 0, kind.keyword());
        }
    }

    private static Path file(MessageCodec<?> codec) {
        return VECTORS.resolve(codec.name() + ".json");
    }
}

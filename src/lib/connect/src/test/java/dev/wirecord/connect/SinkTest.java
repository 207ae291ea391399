package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.bytes;
import static dev.wirecord.connect.Messages.converter;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.connect.Messages.Containers;
import dev.wirecord.connect.Messages.Line;
import dev.wirecord.connect.Messages.OldOrder;
import dev.wirecord.connect.Messages.Order;
import dev.wirecord.connect.Messages.Payment;
import dev.wirecord.connect.Messages.Refund;
import dev.wirecord.connect.Messages.Samples;
import dev.wirecord.connect.Messages.Scalars;
import dev.wirecord.connect.Messages.Status;
import dev.wirecord.connect.Messages.Times;
import dev.wirecord.support.Repository;
import dev.wirecord.type.OpenEnum;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinkTest {

    private static final Instant PLACED = Instant.parse("2026-01-31T09:30:00.123Z");
    private static final OldOrder OLD = new OldOrder("ann", new BigDecimal("19.90"), PLACED, Status.PAID);

    private static final Times TIMES = new Times(
            PLACED,
            LocalDate.parse("1969-12-31"),
            Duration.ofSeconds(90),
            Instant.parse("2026-01-31T09:30:00.123456789Z"),
            LocalDateTime.parse("2026-01-31T09:30"),
            LocalTime.parse("00:00:01.002003"),
            OffsetDateTime.parse("2026-01-31T09:30+05:30"),
            ZonedDateTime.parse("2026-01-31T09:30+01:00[Europe/Paris]"));

    private static final Scalars SCALARS = new Scalars(
            true,
            (byte) -1,
            65_535,
            0.1f,
            new UUID(1, 2),
            ByteBuffer.wrap(new byte[] {1, 2}),
            "\u00e4".repeat(40),
            OpenEnum.unknown(9),
            DayOfWeek.FRIDAY);

    private static final Containers FULL = new Containers(
            Optional.of(PLACED),
            OptionalInt.of(4),
            "hi",
            List.of(new Line("a", Optional.of(new BigDecimal("1E+3"))), new Line("b", Optional.empty())),
            Set.of(Status.PAID, Status.NEW),
            Map.of(Status.PAID, Optional.of(2L), Status.NEW, Optional.empty()),
            Map.of(LocalDate.parse("1970-01-02"), List.of("x")),
            Map.of(ByteBuffer.wrap(new byte[] {7}), new Payment.Cash()),
            new BigDecimal("0.50"),
            new Line("g", Optional.empty()));

    private static final Containers EMPTY = new Containers(
            Optional.empty(),
            OptionalInt.empty(),
            null,
            List.of(),
            Set.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            BigDecimal.ZERO,
            new Line("", Optional.empty()));

    static Stream<Object> values() {
        return Stream.of(
                OLD, TIMES, SCALARS, FULL, EMPTY, new Refund(new BigDecimal("-1E-9999"), new Payment.Card("t")));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aRoundTripKeepsTheBytesEvenThroughConnectsJsonConverter(Object value) {
        WirecordConverter converter = converter(value.getClass());
        SchemaAndValue data = converter.toConnectData("t", bytes(value));

        ((Struct) data.value()).validate();
        assertArrayEquals(bytes(value), converter.fromConnectData("t", data.schema(), data.value()));
        try (JsonConverter json = new JsonConverter()) {
            json.configure(Map.of(), /* isKey= */ false);
            SchemaAndValue copy = json.toConnectData("t", json.fromConnectData("t", data.schema(), data.value()));

            assertArrayEquals(bytes(value), converter.fromConnectData("t", copy.schema(), copy.value()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "2"})
    void convertsTheValuesAndSchemaOfAnEarlierRelease(String version) throws IOException {
        Path released = Repository.path("src/it/api/released/types");
        byte[] stored = Files.readAllBytes(released.resolve("values/invoice-v" + version + ".bin"));
        WirecordConverter converter = new WirecordConverter();
        converter.configure(
                Map.of(
                        "schema.file",
                        released.resolve("schemas/Invoice.json").toString(),
                        "version",
                        version,
                        "keep.unknown.tags",
                        "true"),
                /* isKey= */ false);

        assertEquals(
                Timestamp.LOGICAL_NAME,
                converter
                        .toConnectData("t", stored)
                        .schema()
                        .field("issuedAt")
                        .schema()
                        .name());
        assertArrayEquals(stored, roundTrip(converter, stored));
    }

    @Test
    void mapsScalars() {
        Struct struct = struct(converter(Scalars.class), SCALARS);

        assertEquals(
                List.of(
                        true,
                        (byte) -1,
                        65_535,
                        0.1f,
                        "00000000-0000-0001-0000-000000000002",
                        SCALARS.text(),
                        "9",
                        "FRIDAY"),
                get(struct, "flag", "tiny", "port", "ratio", "id", "text", "status", "weekday"));
        assertArrayEquals(new byte[] {1, 2}, struct.getBytes("data"));
    }

    @Test
    void mapsTimesExactlyByDefault() {
        Struct struct = struct(converter(Times.class), TIMES);

        assertEquals(Timestamp.SCHEMA.schema(), struct.schema().field("millis").schema());
        assertEquals(
                -1,
                org.apache.kafka.connect.data.Date.fromLogical(
                        struct.schema().field("day").schema(), (Date) struct.get("day")));
        assertEquals(
                List.of(
                        Date.from(PLACED),
                        90_000L,
                        "2026-01-31T09:30:00.123456789Z",
                        "2026-01-31T09:30:00",
                        "00:00:01.002003",
                        "2026-01-31T09:30:00+05:30",
                        "2026-01-31T09:30:00+01:00[Europe/Paris]"),
                get(struct, "millis", "term", "exact", "local", "time", "offset", "zoned"));
    }

    @Test
    void truncatesTimesOnRequest() {
        Struct struct = struct(converter(Times.class, "time.precision", "millis"), TIMES);

        assertEquals(
                List.of(Date.from(PLACED), Date.from(Instant.parse("2026-01-31T09:30:00Z"))),
                get(struct, "exact", "local"));
        assertEquals(
                Timestamp.LOGICAL_NAME, struct.schema().field("local").schema().name());
        assertEquals(1002, Time.fromLogical(struct.schema().field("time").schema(), (Date) struct.get("time")));
    }

    @Test
    void padsDecimalsToTheConfiguredScaleButNeverRounds() {
        Struct padded = struct(converter(OldOrder.class, "decimal.scale", "4"), OLD);

        assertEquals("19.90", struct(converter(OldOrder.class), OLD).get("total"));
        assertEquals(Decimal.schema(4), padded.schema().field("total").schema());
        assertEquals(new BigDecimal("19.9000"), padded.get("total"));
        assertEquals(
                "OldOrder.total: 19.90 would need rounding to fit decimal.scale=0",
                failure(converter(OldOrder.class, "decimal.scale", "0"), bytes(OLD)));
    }

    @Test
    void mapsContainers() {
        WirecordConverter converter = converter(Containers.class);
        Struct full = struct(converter, FULL);
        Struct empty = struct(converter, EMPTY);

        assertEquals(
                List.of(
                        Date.from(PLACED),
                        4,
                        List.of("NEW", "PAID"),
                        Map.of(Date.from(Instant.ofEpochSecond(86_400)), List.of("x"))),
                get(full, "paid", "epoch", "history", "calendar"));
        assertEquals("{NEW=null, PAID=2}", full.get("counts").toString());
        assertEquals(
                "[Struct{sku=a,price=1E+3}, Struct{sku=b}]", full.get("lines").toString());
        assertEquals(
                "Struct{cash=Struct{}}", String.valueOf(full.getMap("payments").get(ByteBuffer.wrap(new byte[] {7}))));
        assertEquals(Arrays.asList(null, null, null, "0"), get(empty, "paid", "epoch", "note", "tip"));
        assertEquals("Struct{sku=}", empty.get("gift").toString());
    }

    @Test
    void oneSchemaCoversAllVersions() {
        WirecordConverter converter = converter(Order.class);
        Struct old = struct(converter, OLD);
        Struct current = struct(converter, new Order("bob", BigDecimal.ONE, PLACED, Status.NEW, 7, "SALE"));

        assertSame(old.schema(), current.schema());
        assertEquals(List.of(3, ""), get(old, "priority", "coupon"));
        assertEquals(List.of(7, "SALE"), get(current, "priority", "coupon"));
        assertEquals(
                Schema.OPTIONAL_INT32_SCHEMA, old.schema().field("priority").schema());
        assertFalse(old.schema().field("customer").schema().isOptional());
        assertEquals(10_001, old.schema().version());
    }

    @Test
    void anOutdatedSchemaDropsOrKeepsNewTagsAndRejectsNewVersions() {
        Order tagged = new Order("ann", OLD.total(), PLACED, Status.PAID, 3, "SALE");
        WirecordConverter dropping = converter(OldOrder.class);
        WirecordConverter keeping = converter(OldOrder.class, "keep.unknown.tags", "true");

        assertArrayEquals(bytes(OLD), roundTrip(dropping, bytes(tagged)));
        assertArrayEquals(bytes(tagged), roundTrip(keeping, bytes(tagged)));
        assertTrue(failure(keeping, bytes(new Order("ann", OLD.total(), PLACED, Status.PAID, 7, "")))
                .startsWith("OldOrder has versions 0, but the data has version 1"));
    }

    @Test
    void anUnknownSealedCaseIsKeptOrRejectedButNeverDropped() {
        byte[] unknown = hex("0000 00000000 01 00  01 05 02 0100  00");
        byte[] twoCases = hex("0000 00000000 01 00  02 01 02 0100 05 02 0100  00");
        WirecordConverter keeping = converter(Refund.class, "keep.unknown.tags", "true");

        assertArrayEquals(unknown, roundTrip(keeping, unknown));
        assertTrue(failure(converter(Refund.class), unknown).startsWith("Refund.payment: unknown case 5 of Payment"));
        assertEquals(
                "Refund.payment: exactly one case of Payment must be set, but found 2", failure(keeping, twoCases));
    }

    @Test
    void tombstonesStayNull() {
        WirecordConverter converter = converter(Order.class);

        assertEquals(SchemaAndValue.NULL, converter.toConnectData("t", null));
        assertNull(converter.fromConnectData("t", null, null));
    }

    @Test
    void badRecordsNameTheCause() {
        WirecordConverter converter = converter(OldOrder.class);
        byte[] unknownStatus = bytes(OLD);
        unknownStatus[unknownStatus.length - 2] = 9;

        assertTrue(failure(converter, unknownStatus).startsWith("OldOrder.status: unknown enum value 9"));
        assertTrue(failure(converter, new byte[0]).contains("version prefix"));
        assertTrue(failure(converter, "{}".getBytes(UTF_8)).contains("another serializer"));
        assertTrue(failure(converter, Arrays.copyOf(bytes(OLD), 5)).contains("customer"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aMutatedRecordIsConvertedIfItsCodecAcceptsItAndOtherwiseThrowsOnlyDataException(Object value) {
        WirecordConverter converter = converter(value.getClass(), "keep.unknown.tags", "true");
        MessageCodec<?> codec = CodecRegistry.load().codec(value.getClass());
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            byte[] mutated = bytes(value);
            mutated[random.nextInt(mutated.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt(4) : random.nextInt());
            try {
                ((Struct) converter.toConnectData("t", mutated).value()).validate();
            } catch (DataException e) {
                assertThrows(RuntimeException.class, () -> codec.decodeWithVersion(mutated), e.getMessage());
            }
        }
    }

    @Test
    void readsListsBeyondTheDefaultReadLimit() {
        Samples samples = new Samples(Collections.nCopies(1_000_001, (byte) 1));

        assertEquals(samples.values(), struct(converter(Samples.class), samples).get("values"));
    }

    private static Struct struct(WirecordConverter converter, Object value) {
        return (Struct) converter.toConnectData("t", bytes(value)).value();
    }

    private static List<Object> get(Struct struct, String... names) {
        return Stream.of(names).map(struct::get).toList();
    }

    private static byte[] roundTrip(WirecordConverter converter, byte[] stored) {
        SchemaAndValue data = converter.toConnectData("t", stored);
        return requireNonNull(converter.fromConnectData("t", data.schema(), data.value()));
    }

    private static String failure(WirecordConverter converter, byte[] stored) {
        DataException error = assertThrows(DataException.class, () -> converter.toConnectData("t", stored));
        return String.valueOf(error.getMessage()).replace("Failed to deserialize the value from topic t: ", "");
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}

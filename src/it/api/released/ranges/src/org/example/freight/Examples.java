package org.example.freight;

import dev.wirecord.record.RecordBatchBuilder;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** The contents of the files in {@code values}. */
public final class Examples {

    static final Shipment MINIMAL =
            new ShipmentBuilder().proof(new Proof.Pending()).build();

    static final Shipment SHIPMENT = new Shipment(
            9_007_199_254_740_993L,
            OpenEnum.of(Stage.DELIVERED),
            OpenEnum.of(Mode.AIR),
            DayOfWeek.FRIDAY,
            (short) 7,
            new Shipment.Times(
                    Instant.parse("1969-12-31T23:59:58.123456789Z"),
                    OffsetDateTime.parse("2024-01-31T09:30:00.000001-03:30"),
                    // The second 02:30 of that night.
                    ZonedDateTime.parse("2023-10-29T02:30+01:00[Europe/Paris]"),
                    LocalDateTime.parse("2024-02-29T18:00:01.5"),
                    LocalTime.MAX,
                    Instant.parse("2024-01-31T09:30:00.250Z"),
                    Duration.ofMillis(-1500),
                    LocalDate.of(2024, 3, 1)),
            new Shipment.Nullables(
                    false,
                    2.5,
                    0,
                    UUID.fromString("f81d4fae-7dec-11d0-a765-00a0c91e6bf6"),
                    Stage.BOOKED,
                    OpenEnum.of(Stage.LOST),
                    DayOfWeek.SUNDAY,
                    Instant.EPOCH,
                    OffsetDateTime.parse("2024-02-01T00:00Z"),
                    new Shipment.Dock(4)),
            "\"Fragile\"\n5 \u20ac",
            0.1f,
            List.of(new Shipment.Parcel("b", List.of(30, 20, 10)), new Shipment.Parcel("a", List.of())),
            List.of(OpenEnum.of(Stage.BOOKED), OpenEnum.unknown(9)),
            Set.of(OpenEnum.of(Mode.ROAD), OpenEnum.of(Mode.AIR), OpenEnum.unknown("DRONE")),
            Set.of(
                    new Shipment.Stop("Bergen", OpenEnum.unknown("SEA")),
                    new Shipment.Stop("Oslo", OpenEnum.of(Mode.RAIL))),
            Set.of(ZonedDateTime.parse("2024-02-01T08:00Z"), ZonedDateTime.parse("2024-02-01T08:00+09:00[Asia/Tokyo]")),
            Map.of(OpenEnum.of(Stage.LOST), new BigDecimal("-19.990"), OpenEnum.unknown(9), new BigDecimal("1E+3")),
            Map.of(LocalTime.NOON, DayOfWeek.MONDAY, LocalTime.of(6, 15), DayOfWeek.TUESDAY),
            new Proof.Signature("Ada", LocalTime.of(14, 5)),
            null,
            LocalTime.of(12, 30),
            "",
            0,
            new UUID(0, 2),
            Mode.ROAD,
            TaggedFields.EMPTY);

    /** A value of a newer program, with a code, a name, a sealed case and a tag that this one does not know. */
    static final Shipment FORWARDED = ShipmentBuilder.from(MINIMAL)
            .stage(OpenEnum.unknown(301))
            .mode(OpenEnum.unknown("SEA"))
            .proof(new Proof.Other(TaggedFields.of(TaggedField.of(3, (byte) 1, (byte) 0))))
            .unknown(TaggedFields.of(TaggedField.of(7, (byte) 42)))
            .build();

    static final Manifest MANIFEST = new Manifest(
            new Manifest.Columns(
                    new String[] {"b", "a"},
                    new Integer[] {2, -1},
                    new float[] {0.1f},
                    new Stage[] {Stage.DELIVERED, Stage.LOST},
                    new Shipment.Stop[] {new Shipment.Stop("Oslo", OpenEnum.of(Mode.AIR))},
                    new URI[] {URI.create("urn:parcel:1")}),
            Optional.of(OpenEnum.unknown(9)),
            Optional.empty(),
            Optional.of(Instant.ofEpochSecond(1, 5)),
            Set.of(new BigDecimal("1.0"), new BigDecimal("1.00"), BigDecimal.ZERO),
            Set.of(new Proof.Waived(), new Proof.Pending()),
            Map.of("b", 2, "a", 1),
            new RecordBatchBuilder()
                    .append(1000, new byte[] {1}, new byte[] {2})
                    .build());

    private Examples() {}

    /** Returns each value by its file name, which ends with the version that it is stored in. */
    public static Map<String, Object> byFileName() {
        Map<String, Object> values = new TreeMap<>();
        values.put("minimal-v0", MINIMAL);
        values.put("shipment-v0", SHIPMENT);
        values.put("priority-v1", ShipmentBuilder.from(MINIMAL).priority(0).build());
        values.put("hint-v2", ShipmentBuilder.from(MINIMAL).hint("ring").build());
        values.put("draft-v3", ShipmentBuilder.from(MINIMAL).draft(1).build());
        values.put("forwarded-v1", FORWARDED);
        values.put("manifest-v0", MANIFEST);
        values.put("pallet-v0", new Pallet("a", List.of(new Pallet("b", List.of(new Pallet("c", List.of()))))));
        values.put("scan-v1", new Scan(7, (short) 0));
        values.put("scan-v2", new Scan(7, (short) 3));
        values.put("seal-v0", new Seal(new UUID(1, 2), 3, OpenEnum.of(Stage.LOST), LocalTime.NOON, true, 0.5));
        return values;
    }
}

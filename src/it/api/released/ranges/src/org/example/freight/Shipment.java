package org.example.freight;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.io.Serializable;
import java.math.BigDecimal;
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
import java.util.Set;
import java.util.UUID;

/**
 * A serializable topic value with three locked versions and a draft.
 *
 * @param stage How far the shipment has come.
 * @param lastError A former KafkaError, which the lock marks as plain.
 */
@KafkaMessage(type = MessageType.DATA, versions = "0-3", flexible = "0+", latestVersionUnstable = true)
public record Shipment(
        Long shipment_id,
        OpenEnum<Stage> stage,
        @KafkaField(defaultValue = "ROAD") OpenEnum<Mode> mode,
        @KafkaField(defaultValue = "MONDAY") DayOfWeek pickupDay,
        short lastError,
        Times times,
        Nullables nullables,
        @KafkaField(adapter = LongText.class) String terms,
        float weight,
        List<Parcel> parcels,
        List<OpenEnum<Stage>> history,
        Set<OpenEnum<Mode>> allowedModes,
        Set<Stop> stops,
        Set<ZonedDateTime> slots,
        Map<OpenEnum<Stage>, BigDecimal> fees,
        Map<LocalTime, DayOfWeek> departures,
        Proof proof,
        @KafkaField(versions = "1+", nullable = "1+") Integer priority,
        @KafkaField(versions = "1+", defaultValue = "12:30") LocalTime cutoff,
        @KafkaField(versions = "2+", ignorable = true) String hint,
        @KafkaField(versions = "3+") int draft,

        @KafkaField(tag = 0, defaultValue = "00000000-0000-0000-0000-000000000001")
        UUID carrier,

        @KafkaField(tag = 2, defaultValue = "RAIL") Mode returnMode,
        TaggedFields unknown)
        implements Serializable {

    public record Times(
            @KafkaField(adapter = ExactInstant.class) Instant exact,
            OffsetDateTime offset,
            ZonedDateTime zoned,
            LocalDateTime local,
            LocalTime time,
            Instant millis,
            Duration transit,
            LocalDate due)
            implements Serializable {}

    public record Nullables(
            @KafkaField(nullable = "0+") Boolean insured,
            @KafkaField(nullable = "0+") Double volume,
            @KafkaField(nullable = "0+", absent = "-1") Integer attempts,
            @KafkaField(nullable = "0+") UUID contract,
            @KafkaField(nullable = "0+") Stage previous,
            @KafkaField(nullable = "0+") OpenEnum<Stage> next,
            @KafkaField(nullable = "0+") DayOfWeek day,
            @KafkaField(nullable = "0+") Instant seenAt,
            @KafkaField(nullable = "0+") OffsetDateTime promisedAt,
            @KafkaField(nullable = "0+") Dock dock)
            implements Serializable {}

    @KafkaValue
    public record Dock(int number) implements Serializable {}

    public record Parcel(@KafkaField(mapKey = true) String barcode, List<Integer> sides) implements Serializable {}

    public record Stop(String city, OpenEnum<Mode> mode) implements Serializable {}

    @KafkaRetired
    record Retired(@KafkaField(tag = 1) int zone) {}
}

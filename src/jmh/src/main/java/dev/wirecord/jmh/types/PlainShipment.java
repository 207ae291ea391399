package dev.wirecord.jmh.types;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.OpenEnum;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of {@link Shipment} with plain types. The conversion checks no ranges, duplicates or UTF-8, and knows that
 * parcels differ in their first field.
 */
@SuppressWarnings("ArrayRecordComponent") // the fastest plain types; these records are never compared
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record PlainShipment(
        long id,
        @KafkaField(nullable = "0+") @Nullable Priority priority,
        @KafkaField(nullable = "0+") @Nullable Customer customer,
        Offset orderedAt,
        Zoned dueAt,
        Time packedAt,
        long cutoff,
        Time scannedAt,
        byte[] note,
        String day,
        String pickup,
        List<String> labels,
        List<Shipment.Parcel> parcels) {

    record Priority(int value) {}

    record Customer(UUID value) {}

    record Time(long seconds, int nanos) {}

    record Offset(long seconds, int nanos, int offsetSeconds) {}

    record Zoned(long seconds, int nanos, String zone) {}

    /** Converts a shipment for encoding. */
    @SuppressWarnings("JavaLocalDateTimeGetNano") // toEpochSecond has the seconds
    public static PlainShipment of(Shipment value) {
        List<Shipment.Parcel> parcels = new ArrayList<>(value.parcels());
        parcels.sort((left, right) -> Long.compareUnsigned(left.id(), right.id()));
        OffsetDateTime ordered = value.orderedAt();
        ZonedDateTime due = value.dueAt();
        Instant scanned = value.scannedAt();
        return new PlainShipment(
                value.id(),
                value.priority() == null ? null : new Priority(value.priority()),
                value.customer() == null ? null : new Customer(value.customer()),
                new Offset(
                        ordered.toEpochSecond(),
                        ordered.getNano(),
                        ordered.getOffset().getTotalSeconds()),
                new Zoned(
                        due.toEpochSecond(),
                        due.getNano(),
                        due.getZone().equals(ZoneOffset.UTC)
                                ? ""
                                : due.getZone().getId()),
                new Time(
                        value.packedAt().toEpochSecond(ZoneOffset.UTC),
                        value.packedAt().getNano()),
                value.cutoff().toNanoOfDay(),
                new Time(scanned.getEpochSecond(), scanned.getNano()),
                value.note().getBytes(StandardCharsets.UTF_8),
                value.day().name(),
                value.pickup().constant().orElseThrow().name(),
                Arrays.asList(value.labels()),
                parcels);
    }

    /** Converts a decoded shipment. */
    public Shipment toShipment() {
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(orderedAt.offsetSeconds());
        ZoneId zone = dueAt.zone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(dueAt.zone());
        return new Shipment(
                id,
                priority == null ? null : priority.value(),
                customer == null ? null : customer.value(),
                LocalDateTime.ofEpochSecond(orderedAt.seconds(), orderedAt.nanos(), offset)
                        .atOffset(offset),
                Instant.ofEpochSecond(dueAt.seconds(), dueAt.nanos()).atZone(zone),
                LocalDateTime.ofEpochSecond(packedAt.seconds(), packedAt.nanos(), ZoneOffset.UTC),
                LocalTime.ofNanoOfDay(cutoff),
                Instant.ofEpochSecond(scannedAt.seconds(), scannedAt.nanos()),
                new String(note, StandardCharsets.UTF_8),
                DayOfWeek.valueOf(day),
                OpenEnum.of(DayOfWeek.valueOf(pickup)),
                labels.toArray(new String[0]),
                Collections.unmodifiableSet(new LinkedHashSet<>(parcels)));
    }
}

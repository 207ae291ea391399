package dev.wirecord.jmh.types;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.ExactInstant;
import dev.wirecord.type.LongText;
import dev.wirecord.type.OpenEnum;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An event as applications declare it. */
@SuppressWarnings("ArrayRecordComponent") // arrays are among the measured types
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record Shipment(
        Long id,
        @KafkaField(nullable = "0+") @Nullable Integer priority,
        @KafkaField(nullable = "0+") @Nullable UUID customer,
        OffsetDateTime orderedAt,
        ZonedDateTime dueAt,
        LocalDateTime packedAt,
        LocalTime cutoff,
        @KafkaField(adapter = ExactInstant.class) Instant scannedAt,
        @KafkaField(adapter = LongText.class) String note,
        DayOfWeek day,
        OpenEnum<DayOfWeek> pickup,
        String[] labels,
        Set<Parcel> parcels) {

    private static final List<ZoneId> ZONES =
            List.of(ZoneOffset.UTC, ZoneId.of("Europe/Berlin"), ZoneId.of("America/New_York"));

    record Parcel(long id, int grams, String carrier) {}

    /** Creates a shipment with random values, and {@code size} elements in the array and the set. */
    public static Shipment random(Random random, int size) {
        String[] labels = new String[size];
        Set<Parcel> parcels = new HashSet<>();
        for (int i = 0; i < size; i++) {
            labels[i] = "label-" + random.nextInt(1_000_000);
            parcels.add(new Parcel(random.nextLong(1L << 40), random.nextInt(30_000), "carrier-" + random.nextInt(9)));
        }
        Instant time =
                Instant.ofEpochSecond(1_800_000_000L + random.nextInt(30_000_000), random.nextInt(1_000_000_000));
        return new Shipment(
                random.nextLong(),
                random.nextBoolean() ? random.nextInt(1000) : null,
                random.nextBoolean() ? new UUID(random.nextLong(), random.nextLong()) : null,
                time.atOffset(ZoneOffset.ofHours(random.nextInt(3))),
                time.atZone(ZONES.get(random.nextInt(ZONES.size()))),
                LocalDateTime.ofInstant(time, ZoneOffset.UTC),
                LocalTime.ofInstant(time, ZoneOffset.UTC),
                time,
                (random.nextInt(8) == 0 ? "Bitte klingeln, T\u00fcr links. " : "Leave it at the door. ")
                        .repeat(random.nextInt(10)),
                DayOfWeek.of(1 + random.nextInt(7)),
                OpenEnum.of(DayOfWeek.of(1 + random.nextInt(7))),
                labels,
                parcels);
    }
}

package org.example.rental;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The values that are stored in the directory {@code values}. */
public final class Examples {

    static final Instant PLACED = Instant.parse("2026-01-31T09:30:00.000000001Z");

    static final Booking BOOKING = new BookingBuilder()
            .id(new UUID(1, 2))
            .plate(new Booking.Plate("EL 123"))
            .status(OpenEnum.of(Booking.Status.ACTIVE))
            .fuel(OpenEnum.of(Booking.Fuel.ELECTRIC))
            .previous(Booking.Status.RESERVED)
            .numbers(new Booking.Numbers(
                    true, (byte) 5, (short) 0, -3, Long.MAX_VALUE, 0.5f, 1e-3, new BigDecimal("-19.90")))
            .times(new Booking.Times(
                    PLACED,
                    Duration.ofMillis(-250),
                    LocalDate.of(1969, 12, 31),
                    LocalTime.of(7, 30),
                    LocalDateTime.parse("2026-02-01T08:00:00.5"),
                    OffsetDateTime.parse("2026-01-31T10:30:00+01:00"),
                    ZonedDateTime.parse("2026-02-03T18:00:00+01:00[Europe/Oslo]")))
            .contract(URI.create("urn:contract:17"))
            .fees(List.of(BigDecimal.ZERO, new BigDecimal("12345678901234567890.1")))
            .reminders(List.of(Instant.EPOCH, PLACED))
            .history(Set.of(Booking.Status.RESERVED))
            .delays(Map.of("ferry", Duration.ofMinutes(90)))
            .voucher(Optional.of(0L))
            .attributes(Map.of("child seats", List.of(1, 2.5)))
            .extra("tow bar")
            .telemetry(JsonNodeFactory.instance.objectNode().put("charge", 80).putNull("range"))
            .mileage(0L)
            .returnedAt(Instant.EPOCH)
            .notes(List.of("scratch"))
            .build();

    static final Damage.Reported REPORTED = new Damage.Reported(
            "17",
            OpenEnum.unknown("OVERDUE"),
            Map.of(OpenEnum.of(Booking.Fuel.PETROL), 3),
            new BigDecimal("250.00"),
            TaggedFields.EMPTY);

    private Examples() {}

    /** Returns the values by the names of their files, without the extensions. */
    public static Map<String, Object> byFileName() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("booking-v1", BOOKING);
        values.put("empty-v1", new BookingBuilder().build());
        values.put(
                "nulls-v1",
                new BookingBuilder()
                        .numbers(new Booking_NumbersBuilder().build())
                        .times(new Booking_TimesBuilder().build())
                        .build());
        values.put(
                "deposit-v2",
                BookingBuilder.from(BOOKING).deposit(BigDecimal.ZERO).build());
        values.put(
                "forwarded-v1",
                BookingBuilder.from(BOOKING)
                        .status(OpenEnum.unknown("OVERDUE"))
                        .fuel(OpenEnum.unknown(9))
                        .unknown(TaggedFields.of(TaggedField.of(7, (byte) 1)))
                        .build());
        values.put("reported-v1", REPORTED);
        values.put("dismissed-v1", new Damage.Dismissed());
        values.put("other-v1", new Damage.Other(TaggedFields.of(TaggedField.of(2, (byte) 1, (byte) 0))));
        return values;
    }
}

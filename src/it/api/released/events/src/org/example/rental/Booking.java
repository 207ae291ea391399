package org.example.rental;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.KafkaValue;
import dev.wirecord.json.AsJson;
import dev.wirecord.type.OpenEnum;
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
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** An event with nullable references in every position, JSON values, retired fields and a second version. */
@KafkaEvent(versions = "1-2", adapters = AsJson.class)
public record Booking(
        UUID id,
        Plate plate,
        OpenEnum<Status> status,
        OpenEnum<Fuel> fuel,
        Status previous,
        Numbers numbers,
        Times times,
        URI contract,
        List<BigDecimal> fees,
        Collection<Instant> reminders,
        Set<Status> history,
        Map<String, Duration> delays,
        Optional<Long> voucher,
        Map<String, Object> attributes,
        Object extra,
        JsonNode telemetry,
        @KafkaField(tag = 1) Long mileage,
        @KafkaField(tag = 2) Instant returnedAt,
        @KafkaField(tag = 3, nullable = "none") List<String> notes,
        @KafkaField(versions = "2+") BigDecimal deposit,
        TaggedFields unknown) {

    public enum Status {
        RESERVED,
        ACTIVE
    }

    public enum Fuel {
        @KafkaCode(0)
        PETROL,
        @KafkaCode(1)
        ELECTRIC
    }

    @KafkaValue
    public record Plate(String value) {}

    public record Numbers(
            Boolean insured,
            Byte seats,
            Short doors,
            Integer days,
            Long cents,
            Float load,
            Double rate,
            BigDecimal total) {}

    public record Times(
            Instant placed,
            Duration grace,
            LocalDate day,
            LocalTime opens,
            LocalDateTime pickup,
            OffsetDateTime signed,
            ZonedDateTime due) {}

    @KafkaRetired
    record Retired(
            @KafkaField(after = "plate") String agent,
            @KafkaField(tag = 0) Integer points) {}
}

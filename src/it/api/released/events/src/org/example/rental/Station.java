package org.example.rental;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.type.OpenEnum;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Set;

/** An event as a key. Its implicit hash code is the same in every JVM. */
@KafkaEvent
public record Station(
        Integer number,
        String city,
        OpenEnum<Booking.Status> status,
        OpenEnum<Booking.Fuel> fuel,
        Instant opened,
        BigDecimal rate,
        Set<String> labels) {

    static Station of(int id) {
        return new Station(
                id,
                id % 2 == 0 ? "Oslo" : null,
                id % 3 == 0 ? OpenEnum.unknown("CLOSED") : OpenEnum.of(Booking.Status.ACTIVE),
                id % 2 == 0 ? OpenEnum.unknown(9) : OpenEnum.of(Booking.Fuel.ELECTRIC),
                Instant.ofEpochSecond(id, 1),
                new BigDecimal("1.50"),
                Set.of("a", "b"));
    }
}

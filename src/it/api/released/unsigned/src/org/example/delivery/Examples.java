package org.example.delivery;

import java.time.*;
import java.util.*;

public final class Examples {

    private static final LocalDate DAY = LocalDate.of(2024, 10, 4);

    public static final Map<String, Object> VALUES = Map.of(
            "delivery-v1", new Delivery(DAY, "d-17"),
            "lease-v1", lease(Optional.empty()),
            "lease-v2", lease(Optional.of(DAY)),
            "invoice-v1", new Invoice(40_000, new Day(DAY), new Invoice.Week(DAY), new Date(7000), DAY, DAY),
            "visit-v1", new Visit(LocalTime.NOON, DAY, new Day(DAY)));

    private Examples() {}

    private static Lease lease(Optional<LocalDate> renewal) {
        return new Lease(
                Optional.of(Instant.parse("2027-01-03T00:00:00Z")),
                Duration.ofDays(90),
                List.of(new Lease.Payment(Optional.of(DAY)), new Lease.Payment(Optional.empty())),
                new Lease.Term(Optional.of(DAY)),
                renewal);
    }
}

package org.example.delivery;

import java.time.LocalDate;
import java.util.Map;

public final class Examples {

    public static final Map<String, Object> VALUES = Map.of(
            "delivery-v1", new Delivery(LocalDate.of(2024, 10, 4), "d-17"), "undated-v1", new Delivery(null, "d-18"));

    private Examples() {}
}

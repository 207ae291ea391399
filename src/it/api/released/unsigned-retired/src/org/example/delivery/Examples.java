package org.example.delivery;

import java.time.LocalDate;
import java.util.Map;
import org.example.delivery.Route.Leg;
import org.example.delivery.Route.Place;
import org.example.delivery.Route.Stop;

public final class Examples {

    public static final Map<String, Object> VALUES = Map.of(
            "narrow-v1", new Route(new Leg(new Stop(null, new Place("Bergen"))), "r-17"),
            "wide-v1", new Route(new Leg(new Stop(LocalDate.of(2024, 10, 6), new Place("Molde"))), "r-18"));

    private Examples() {}
}

package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.LocalDate;
import java.util.List;

@KafkaEvent
public record Route(Leg current, String id) {

    @KafkaRetired
    record Retired(
            @KafkaField(after = "") Stop first,
            @KafkaField(after = "first") List<Leg> planned) {}

    public record Stop(@KafkaField(type = WireType.UINT16) LocalDate due, Place place) {}

    public record Leg(Stop to) {}

    public record Place(String name) {}
}

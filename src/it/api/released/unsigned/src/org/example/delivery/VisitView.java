package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;

@KafkaEvent(byName = true, copyOf = "Visit.json")
public record VisitView(
        @KafkaField(type = WireType.UINT32) LocalTime at,
        @KafkaField(type = WireType.UINT16) Day booked,
        @KafkaField(type = WireType.UINT16) LocalDate moved) {}

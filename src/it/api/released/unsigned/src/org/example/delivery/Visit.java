package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;

@KafkaEvent(byName = true)
public record Visit(
        @KafkaField(type = WireType.UINT32) LocalTime at,

        @KafkaField(type = WireType.UINT16, defaultValue = "2024-01-01")
        LocalDate day,

        @KafkaField(type = WireType.UINT16) Day booked) {}

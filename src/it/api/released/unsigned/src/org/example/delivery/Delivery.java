package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;

@KafkaEvent
public record Delivery(@KafkaField(type = WireType.UINT16) LocalDate due, String id) {}

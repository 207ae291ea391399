package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;

@KafkaValue
public record Day(LocalDate value) {}

package com.example;

import dev.wirecord.annotation.KafkaEvent;
import java.util.UUID;

@KafkaEvent(byName = true)
public record Invoice(UUID id, String text) {}

package com.example;

import dev.wirecord.annotation.KafkaEvent;
import java.util.UUID;

@KafkaEvent
public record Invoice(UUID id, String text) {}

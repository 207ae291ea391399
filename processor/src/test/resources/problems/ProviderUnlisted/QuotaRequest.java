package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
record QuotaRequest(int timeoutMs) {}

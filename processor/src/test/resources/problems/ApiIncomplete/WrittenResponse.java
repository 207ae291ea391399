package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

@KafkaMessage(apiKey = 1003, versions = "0", flexible = "none")
record WrittenResponse(int id) {}

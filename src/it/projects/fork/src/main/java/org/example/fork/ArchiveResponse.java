package org.example.fork;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.conversation.KafkaError;
import java.util.List;
import java.util.UUID;

@KafkaMessage(apiKey = 1001, type = MessageType.RESPONSE, versions = "0", flexible = "0+")
public record ArchiveResponse(List<Result> results) {

    @KafkaStruct
    public record Result(
            @KafkaField(entityType = EntityType.TOPIC_NAME) String name, UUID topicId, KafkaError error) {}
}

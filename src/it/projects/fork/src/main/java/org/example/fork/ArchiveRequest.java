package org.example.fork;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import java.util.List;
import java.util.UUID;

/** An API of the fork that names topics, and whose record does not name its response. */
@KafkaMessage(apiKey = 1001, type = MessageType.REQUEST, versions = "0", flexible = "0+")
public record ArchiveRequest(List<Topic> topics) {

    @KafkaStruct
    public record Topic(
            @KafkaField(entityType = EntityType.TOPIC_NAME) String name, UUID topicId) {}
}

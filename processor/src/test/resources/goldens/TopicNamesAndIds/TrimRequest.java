package org.example.topicnamesandids;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;
import java.util.UUID;

/**
 * Trims topics.
 *
 * @param topics the topics
 */
@KafkaMessage(apiKey = 930, type = MessageType.REQUEST, versions = "0-1", flexible = "0+")
public record TrimRequest(List<Topic> topics) {

    /**
     * A topic.
     *
     * @param name its name
     * @param topicId its id
     * @param offset the first offset to keep
     */
    public record Topic(
            @KafkaField(versions = "0", ignorable = true, entityType = EntityType.TOPIC_NAME) String name,
            @KafkaField(versions = "1+", ignorable = true) UUID topicId,
            long offset) {}
}

package org.example.fork;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;

/** Kafka's Heartbeat request, with a version that only the fork has. */
@KafkaMessage(apiKey = 12, type = MessageType.REQUEST, versions = "0-5", flexible = "4+")
public record HeartbeatRequest(
        @KafkaField(entityType = EntityType.GROUP_ID) String groupId,
        int generationId,
        String memberId,

        @KafkaField(versions = "3+", nullable = "3+", defaultValue = "null")
        String groupInstanceId,

        @KafkaField(versions = "5+", ignorable = true) String zone)
        implements KafkaRequest<HeartbeatResponse> {}

package org.example;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            @KafkaField(entityType = EntityType.BROKER_ID) String name,
            //                                 ^ [EntityType] `entityType = BROKER_ID` requires the type int32, but name is a String. Remove it.
            @KafkaField(entityType = EntityType.TOPIC_NAME) List<Integer> topics,
            //                                 ^ [EntityType] `entityType = TOPIC_NAME` requires the type string, but topics is a List<Integer>. Remove it.
            @KafkaField(entityType = EntityType.TOPIC_NAME) List<String> allowed,
            @KafkaField(entityType = EntityType.GROUP_ID) Entry entry) {}
            //                                 ^ [EntityType] `entityType = GROUP_ID` requires the type string, but entry is an Input.Entry. Remove it.

    record Entry(int id) {}
}

package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(apiKey = 22, type = MessageType.REQUEST, versions = "3-4", flexible = "2+")
    record InitProducerIdRequest(Optional<String> transactionalId, int timeoutMs, long producerId, short producerEpoch) {}
 // ^ [KafkaDefaultMissing] The builder of Input.InitProducerIdRequest sends 0 for an unset producerId or producerEpoch, but Kafka's default is negative, and a broker treats 0 as a real value. Write `defaultValue = "-1"` on producerId and producerEpoch. If 0 is intended, or the record is released, you can instead write `defaultValue = "0"`, which the wire lock accepts, and set each field in your code.

    @KafkaMessage(apiKey = 23, type = MessageType.REQUEST, versions = "3")
    record OffsetForLeaderEpochRequest(int replica, Map<String, List<Partition>> topics) {}
 // ^ [KafkaDefaultMissing] The builder of Input.OffsetForLeaderEpochRequest sends 0 for an unset replica or Partition.current, but Kafka's default is negative, and a broker treats 0 as a real value. Write `defaultValue = "-2"` on replica, and `defaultValue = "-1"` on Partition.current. If 0 is intended, or the record is released, you can instead write `defaultValue = "0"`, which the wire lock accepts, and set each field in your code.

    record Partition(int index, int current, int epoch) {}
}

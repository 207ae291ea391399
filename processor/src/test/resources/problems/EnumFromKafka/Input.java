package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Result(org.apache.kafka.common.protocol.Errors error) {}
    //                                                    ^ note [EnumFromKafka] Kafka's enum Errors is encoded as a string with the constant's name. To match Kafka's protocol, use dev.wirecord.conversation.KafkaError. If the field was released with these names or should have them, write `@SuppressWarnings("wirecord")` on it.

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Read(List<org.apache.kafka.common.IsolationLevel> levels) {}
    //                                                       ^ note [EnumFromKafka] Kafka's enum IsolationLevel is encoded as a string with the constant's name. To match Kafka's protocol, use an adapter that converts it to its code. If the field was released with these names or should have them, write `@SuppressWarnings("wirecord")` on it.
}

package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(Node root) {}

    record Node(
            String name,
            List<Node> children,
            //         ^ [StructCycle] Node contains itself through children, but Kafka's schemas cannot be recursive. Remove the component, or give it an adapter that encodes the nested value as bytes and limits the depth.
            Link next) {}

    record Link(Node target) {}
    //               ^ [StructCycle] Node contains itself through target, but Kafka's schemas cannot be recursive. Remove the component, or give it an adapter that encodes the nested value as bytes and limits the depth.
}

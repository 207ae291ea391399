package org.example;

import dev.wirecord.annotation.*;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 3, type = MessageType.REQUEST, versions = "1-3")
    record MetadataRequest(List<String> topics) {}
    //                                  ^ note [KafkaNullRejected] topics rejects null, but in Kafka's MetadataRequest v1, Topics can be null, so a server or gateway with this record would reject some requests. If you read such requests, write `@KafkaField(nullable = "1+") List<String> topics`. If the difference is intended, write `@SuppressWarnings("wirecord")` on this component.
}

package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0", listeners = {"broker", "controller"})
    //                                                       ^ [RequestOnly] `listeners` applies only to a REQUEST, but the type of this message is RESPONSE. Remove it.
    record QuotaResponse(int timeoutMs) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", latestVersionUnstable = true)
    record Quota(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Answered(int id) implements KafkaRequest<QuotaResponse> {}
 // ^ [RequestOnly] `KafkaRequest` applies only to a REQUEST, but the type of this message is DATA. Remove it.
}

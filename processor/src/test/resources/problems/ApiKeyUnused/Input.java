package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, type = MessageType.DATA, versions = "0-4")
    //                     ^ [ApiKeyUnused] A DATA message must not have `apiKey`, but has 1000. Remove `apiKey`.
    record Quota(int timeoutMs) {}

    @KafkaMessage(type = MessageType.HEADER, apiKey = 0, versions = "0-4")
    //                                                ^ [ApiKeyUnused] A HEADER message must not have `apiKey`, but has 0. Remove `apiKey`.
    record QuotaHeader(int id) {}
}

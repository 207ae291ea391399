package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(flexible = "none") List<String> topics,
            //                     ^ [FlexibleOverrideType] `flexible` can differ from that of the message only for a string or bytes, but topics is a List<String>. Remove `flexible`.
            @KafkaField(flexible = "none") int timeoutMs,
            //                     ^ [FlexibleOverrideType] `flexible` can differ from that of the message only for a string or bytes, but timeoutMs is an int. Remove `flexible`.
            @KafkaField(flexible = "none") String allowed,
            @KafkaField(flexible = "4+") byte[] allowedToo) {}
}

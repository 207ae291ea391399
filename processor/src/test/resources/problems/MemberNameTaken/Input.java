package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
    record QuotaRequest(
            int timeoutMs,
            @KafkaField(name = "TimeoutMs") int first,
            //                 ^ [MemberNameTaken] The name "TimeoutMs" is already used by timeoutMs. Give one of the two another `name`.
            @KafkaField(name = "timeoutMs") int second) {}
            //                 ^ [MemberNameTaken] The name "timeoutMs" is already used by timeoutMs. Give one of the two another `name`.
}

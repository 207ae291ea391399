package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(type = MessageType.REQUEST, versions = "0-4")
    //                              ^ [ApiKeyMissing] A REQUEST requires `apiKey`. Add it with the number of the API.
    record QuotaRequest(int timeoutMs) {}

    @KafkaMessage(apiKey = -1, type = MessageType.COORDINATOR_KEY, versions = "0")
    //                     ^ [ApiKeyMissing] A COORDINATOR_KEY requires `apiKey`. Add it with the number of the API.
    record QuotaKey(int id) {}
}

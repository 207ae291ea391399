package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0+")
    //                                      ^ [MessageVersionsOpen] The versions of a message must have an upper bound, but were "0+". End them at the highest version that you implement, as in "0-4".
    record QuotaRequest(int timeoutMs) {}
}

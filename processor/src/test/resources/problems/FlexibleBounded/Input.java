package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3-4")
    //                                                        ^ [FlexibleBounded] `flexible` must be open-ended, but was "3-4". Write "3+".
    record QuotaRequest(int timeoutMs) {}
}

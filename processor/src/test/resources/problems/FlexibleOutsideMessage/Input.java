package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "7+")
    //                                                        ^ [FlexibleOutsideMessage] `flexible` is "7+", but the highest version of Input.QuotaRequest is 4. Raise Input.QuotaRequest to "0-7". Start earlier only in an unreleased version.
    record QuotaRequest(int timeoutMs) {}
}

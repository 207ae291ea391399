package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaRequest(int timeoutMs) {}
 // ^ [ProviderName] wirecord.provider must be a class name, but was "org.example.2nd-provider". Write `-Awirecord.provider=org.example.Input_QuotaRequestCodecProvider`.
}

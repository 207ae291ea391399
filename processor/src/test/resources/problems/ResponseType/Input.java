package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.KafkaRequest;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaRequest(int timeoutMs) implements KafkaRequest<QuotaResponse> {}

    @KafkaMessage(apiKey = 1001, versions = "0-4")
    record OtherApiRequest(int timeoutMs) implements KafkaRequest<QuotaResponse> {}
 // ^ [ResponseType] QuotaResponse cannot be the response to this request, because its API key is 1000. Use a RESPONSE with `apiKey = 1001` as the type argument of KafkaRequest.

    @KafkaMessage(apiKey = 1002, versions = "0-4")
    record SelfRequest(int timeoutMs) implements KafkaRequest<SelfRequest> {}
 // ^ [ResponseType] SelfRequest cannot be the response to this request, because its type is REQUEST. Use a RESPONSE with `apiKey = 1002` as the type argument of KafkaRequest.

    @KafkaMessage(apiKey = 1003, versions = "0-4")
    record PlainRequest(int timeoutMs) implements KafkaRequest<String> {}
 // ^ [ResponseType] String cannot be the response to this request, because it is not a message. Use a RESPONSE with `apiKey = 1003` as the type argument of KafkaRequest.

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record QuotaResponse(int id) {}
}

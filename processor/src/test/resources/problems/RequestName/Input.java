package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, type = MessageType.REQUEST, versions = "0-4")
 // ^ [RequestName] The name of a request must end in Request, but was "Quota". Write `name = "QuotaRequest"`, or rename the record.
    record Quota(int timeoutMs) {}

    @KafkaMessage(apiKey = 1001, type = MessageType.REQUEST, versions = "0-4", name = "Ask")
    //                                                                                ^ [RequestName] The name of a request must end in Request, but was "Ask". Write `name = "AskRequest"`, or rename the record.
    record AskRequest(int timeoutMs) {}

    @KafkaMessage(apiKey = 1002, type = MessageType.REQUEST, versions = "0-4", name = "ListRequest", flexible = "none")
    record NamedOtherwise(int timeoutMs) {}

    @KafkaMessage(apiKey = 1002, type = MessageType.REQUEST, versions = "0-4")
 // ^ [RequestName] The name of a request must end in Request, but was "ListResponse". Write `type = MessageType.RESPONSE`, or rename the record.
    record ListResponse(int count) {}

    @KafkaMessage(apiKey = 0, type = MessageType.REQUEST, versions = "9")
 // ^ [RequestName] The name of a request must end in Request, but was "ProduceRequestV9". Write `name = "ProduceRequest"`, or rename the record.
    record ProduceRequestV9(int timeoutMs) {}

    @KafkaMessage(apiKey = 0, type = MessageType.REQUEST, versions = "9")
 // ^ [RequestName] The name of a request must end in Request, but was "ProduceResponseV9". Write `type = MessageType.RESPONSE`, or rename the record.
    record ProduceResponseV9(int timeoutMs) {}

    @KafkaMessage(apiKey = 1, type = MessageType.REQUEST, versions = "0")
 // ^ [RequestName] The name of a request must end in Request, but was "FetchData". Write `name = "FetchDataRequest"`, or rename the record.
    record FetchData(int timeoutMs) {}
}

package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-2", flexible = "1+")
    //                                                                 ^ note [ResponseVersions] The versions of this request are 0-2, but those of its response QuotaResponse are 0-1. Write the same range on both if that changes no released version; otherwise suppress this note.
    record QuotaRequest(int id) {}

    @KafkaMessage(apiKey = 900, type = MessageType.RESPONSE, versions = "0-1", flexible = "1+")
    record QuotaResponse(int id) {}

    @KafkaMessage(apiKey = 901, type = MessageType.RESPONSE, versions = "0-2", flexible = "2+")
    record LimitResponse(int id) {}

    @KafkaMessage(apiKey = 901, type = MessageType.REQUEST, versions = "0-2", flexible = "1+")
    //                                                                                   ^ note [ResponseVersions] The flexible versions of this request are 1+, but those of its response LimitResponse are 2+. Write the same range on both if that changes no released version; otherwise suppress this note.
    record LimitRequest(int id) {}

    @SuppressWarnings("wirecord")
    @KafkaMessage(apiKey = 902, type = MessageType.REQUEST, versions = "0-2")
    record MeantRequest(int id) {}

    @KafkaMessage(apiKey = 902, type = MessageType.RESPONSE, versions = "0-1")
    record MeantResponse(int id) {}

    @KafkaMessage(apiKey = 903, type = MessageType.REQUEST, versions = "0-2")
    record AloneRequest(int id) {}
}

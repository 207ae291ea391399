package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, type = MessageType.REQUEST, versions = "0-4", name = "quota request")
    //                                                                                ^ [StructName] The name of a struct must be a Java identifier, but was "quota request". Write `name = "QuotaRequest"`.
    record QuotaRequest(Quota_entry entry, Größe size, Place place) {}

    record Quota_entry(int id) {}

    @KafkaStruct(name = "")
    //                  ^ [StructName] The name of a struct must be a Java identifier, but was "". Write `name = "Name"`.
    record Größe(int id) {}

    @KafkaStruct(name = "3Place")
    //                  ^ [StructName] The name of a struct must be a Java identifier, but was "3Place". Write `name = "Place"`.
    record Place(int id) {}
}

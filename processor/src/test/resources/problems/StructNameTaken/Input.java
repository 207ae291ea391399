package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(First.Entry first, Second.Entry second, Named named) {}

    static class First {

        @KafkaStruct(name = "Entry")
        record Entry(int id) {}
    }

    static class Second {

        record Entry(int id) {}
    }

    @KafkaStruct(name = "Entry")
    //                  ^ [StructNameTaken] org.example.Input.First.Entry and org.example.Input.Named are both named Entry in this message, ignoring case. Write `@KafkaStruct(name = ...)` on org.example.Input.Named.
    record Named(int id) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Quota(Limit limit) {}

    @KafkaStruct(name = "Quota")
    //                  ^ [StructNameTaken] org.example.Input.Quota and org.example.Input.Limit are both named Quota in this message, ignoring case. Write `@KafkaStruct(name = ...)` on org.example.Input.Limit.
    record Limit(int id) {}
}

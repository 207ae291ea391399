package org.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
 // ^ [NotARecord] QuotaRequest is a class, and a message must be a record. Declare it `record QuotaRequest(...)`.
    static class QuotaRequest {}

    @KafkaMessage(apiKey = 901, type = MessageType.REQUEST, versions = "0-4")
 // ^ [NotARecord] Mode is an enum, and a message must be a record. Declare it `record Mode(...)`.
    enum Mode {}

    @KafkaEvent
 // ^ [NotARecord] Open is an interface, and a message must be a record. Declare it `record Open(...)`. For several event types in one topic, use @KafkaEvent on a sealed interface of records.
    interface Open {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 // ^ [NotARecord] Closed is an interface, and a message must be a record. Declare it `record Closed(...)`. For several event types in one topic, use @KafkaEvent on a sealed interface of records.
    sealed interface Closed {
        record Only() implements Closed {}
    }

    @KafkaStruct(versions = "1+")
 // ^ [NotARecord] Entry is an interface, and a struct must be a record. Declare it `record Entry(...)`.
    interface Entry {}

    @KafkaStruct
 // ^ [NotARecord] Marked is an annotation, and a struct must be a record. Declare it `record Marked(...)`.
    @interface Marked {}
}

package org.example;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
 // ^ [NotARecord] A message must be a record, but QuotaRequest is a class. Declare it as `record QuotaRequest(...)`.
    static class QuotaRequest {}

    @KafkaMessage(apiKey = 1001, versions = "0-4")
 // ^ [NotARecord] A message must be a record, but Mode is an enum. Declare it as `record Mode(...)`.
    enum Mode {}

    @KafkaEvent
 // ^ [NotARecord] A message must be a record, but Open is an interface. Declare it as `record Open(...)`. For several event types in one topic, use @KafkaEvent on a sealed interface of records.
    interface Open {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
 // ^ [NotARecord] A message must be a record, but Closed is an interface. Declare it as `record Closed(...)`. For several event types in one topic, use @KafkaEvent on a sealed interface of records.
    sealed interface Closed {
        record Only() implements Closed {}
    }

    @KafkaStruct(versions = "1+")
 // ^ [NotARecord] A struct must be a record, but Entry is an interface. Declare it as `record Entry(...)`.
    interface Entry {}

    @KafkaStruct
 // ^ [NotARecord] A struct must be a record, but Marked is an annotation. Declare it as `record Marked(...)`.
    @interface Marked {}
}

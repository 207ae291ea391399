package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaField(versions = "1+")
 // ^ [StrayField] @KafkaField works only on fields that are stored, but timeoutMs is transient. Remove the annotation, or move it to a component or an instance field.
    transient int timeoutMs;

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(int id) {

        @KafkaField
     // ^ [StrayField] @KafkaField works only on fields that are stored, but DEFAULT_ID is static. Remove the annotation, or move it to a component or an instance field.
        static final int DEFAULT_ID = 1;
    }

    enum Mode {
        @KafkaField
     // ^ [StrayField] @KafkaField works only on fields that are stored, but ON is static. Remove the annotation, or move it to a component or an instance field.
        ON
    }

    static class UsedInAnotherEvent {
        @KafkaField(tag = 0)
        int id;
    }

    record UsedInSomeOtherModule(@KafkaField(versions = "1+") int id) {}
}

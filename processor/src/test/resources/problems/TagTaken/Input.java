package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(versions = "3+", tag = 0) String rackId,
            @KafkaField(versions = "3+", tag = 0) String hostName,
            //                                 ^ [TagTaken] Tag 0 is already used by rackId. Keep it on the released field, and give the new field `tag = 16401`.
            Entry entry) {}

    record Entry(@KafkaField(versions = "3+", tag = 0) int ofAnotherStruct) {}
}

package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(int id, @KafkaField(versions = "1+") TaggedFields unknown) {}
    //                          ^ [TaggedFieldsAnnotated] unknown holds the unknown tagged fields, so @KafkaField does not apply to it. Remove @KafkaField.
}

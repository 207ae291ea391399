package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(
            @KafkaField(tagged = "3+") String rackId,
            //                   ^ [TagMissing] A field that is tagged in versions 3+ requires `tag`. For a new field, add `tag = 1022487`. If the field is already released, undo your edit instead.
            @KafkaField(versions = "3+", tag = 0) String hostName) {}
}

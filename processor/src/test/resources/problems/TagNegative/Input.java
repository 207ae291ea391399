package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(
            @KafkaField(tag = -1, tagged = "1+") String rackId,
            //                ^ [TagNegative] `tag` must not be negative, but was -1. For a new field, write `tag = 1022487`. If the field is already released, undo your edit instead.
            @KafkaField(tag = 0) String hostName,
            @KafkaField(tag = -2) String zone) {}
            //                ^ [TagNegative] `tag` must not be negative, but was -2. For a new field, write `tag = 1064967`. If the field is already released, undo your edit instead.
}

package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(TaggedFields first, int id, TaggedFields second) {}
    //                                                           ^ [TaggedFieldsTwice] QuotaRequest must have at most one component of type TaggedFields. Remove the others.
}

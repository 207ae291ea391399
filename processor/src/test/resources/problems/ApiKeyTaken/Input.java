package org.example;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "none")
    record FirstRequest(int timeoutMs) {}

    @KafkaMessage(apiKey = 1000, versions = "0", flexible = "none")
    //                     ^ [ApiKeyTaken] API key 1000 is already used by the request FirstRequest. All versions of a message belong in one record, so if these are two versions, merge them and set `versions` on the fields that differ. Otherwise keep the key on the released message, and give the new message an unused key.
    record SecondRequest(int id) {}

    @KafkaMessage(apiKey = 1000, versions = "0", flexible = "none")
    record FirstResponse(int id) {}

    @KafkaMessage(type = MessageType.RESPONSE, versions = "0", apiKey = 1000, flexible = "none")
    //                                                                  ^ [ApiKeyTaken] API key 1000 is already used by the response FirstResponse. All versions of a message belong in one record, so if these are two versions, merge them and set `versions` on the fields that differ. Otherwise keep the key on the released message, and give the new message an unused key.
    record SecondResponse(int id) {}

    @KafkaMessage(apiKey = 1000, type = MessageType.METADATA, versions = "0")
    record FirstRecord(int id) {}

    @KafkaMessage(apiKey = 1000, type = MessageType.METADATA, versions = "0")
    //                     ^ [ApiKeyTaken] API key 1000 is already used by the metadata FirstRecord. All versions of a message belong in one record, so if these are two versions, merge them and set `versions` on the fields that differ. Otherwise keep the key on the released message, and give the new message an unused key. If the two records belong to different topics or logs, keep both keys instead, and move one to another package.
    record SecondRecord(int id) {}
}

package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "3+")
    record QuotaRequest(@KafkaField(flexible = "2+") String clientId, @KafkaField(flexible = "0-2") byte[] data) {}
    //                                         ^ [FlexibleOverrideVersions] `flexible` of a field must be within the flexible versions of Input.QuotaRequest, 3+, but was "2+". For a new field, write "3+". If the field is already released, undo your edit instead.
    //                                                                                       ^ [FlexibleOverrideVersions] `flexible` of a field must be within the flexible versions of Input.QuotaRequest, 3+, but was "0-2". For a new field, write "none". If the field is already released, undo your edit instead.
}

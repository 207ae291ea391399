package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "1+")
    record QuotaRequest(
            @KafkaField(versions = "3+", tagged = "2+", tag = 0) String rackId,
            //                                    ^ [TaggedOutsideVersions] `tagged` must be within the field's versions, 3+, but was "2+". For a new field, write `versions = "3+"` and `tagged = "3+"`. If the field is already released, undo your edit instead.
            @KafkaField(versions = "3+", tagged = "none", tag = 1) String hostName) {}
            //                                    ^ [TaggedOutsideVersions] `tagged` must be within the field's versions, 3+, but was "none". For a new field, write `versions = "3+"` and `tagged = "3+"`. If the field is already released, undo your edit instead.
}

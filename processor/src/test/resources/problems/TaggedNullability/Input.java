package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(
            @KafkaField(versions = "1+", tag = 0, nullable = "2+") String rackId,
            //                                               ^ [TaggedNullability] rackId must be nullable in all of its tagged versions or in none. For a new field, write `nullable = "1+"`. If the field is already released, undo your edit instead. To allow null in it, add `boolean rackIdIsNull` with `versions = "2+"`, and set that in place of null. Read rackId only when rackIdIsNull is false; see "Add a second field" in the manual's evolution.md.
            @KafkaField(versions = "0+", tagged = "2+", tag = 1, nullable = "2+") String allowed) {}
}

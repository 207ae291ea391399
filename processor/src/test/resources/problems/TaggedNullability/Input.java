package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4", flexible = "0+")
    record QuotaRequest(
            @KafkaField(versions = "1+", tag = 0, nullable = "2+") String rackId,
            //                                               ^ [TaggedNullability] rackId must be nullable in all of its tagged versions or in none. Keep the released nullability, and add a field with a new tag if it must change. Write `nullable = "1+"` only if that changes no released version.
            @KafkaField(versions = "0+", tagged = "2+", tag = 1, nullable = "2+") String allowed) {}
}

package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "1+")
    record QuotaRequest(
            @KafkaField(tag = 0, tagged = "1-3") String rackId,
            //                            ^ [TaggedBounded] The versions of a tagged field must be open-ended, but were "1-3". Write "1+".
            @KafkaField(tag = 1, versions = "2-4") String hostName,
            //                              ^ [TaggedBounded] The versions of a tagged field must be open-ended, but were "2-4". Write "2+".
            @KafkaField(tag = 2, versions = "0-4", tagged = "2+") String zone) {}
            //                              ^ [TaggedBounded] The versions of a tagged field must be open-ended, but were "0-4". Write "0+".
}

package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 900, type = MessageType.REQUEST, versions = "0-4")
    record QuotaRequest(
            @KafkaField(defaultValue = "null") String groupId,
            //                         ^ [DefaultNull] groupId is null by default, so it must be nullable in all of its versions, 0+, but `nullable` was "none". Restore the released attributes, or for a new field write `nullable = "0+"`.
            @KafkaField(versions = "1+", nullable = "2+", defaultValue = "null") List<Integer> partitions) {}
            //                                                           ^ [DefaultNull] partitions is null by default, so it must be nullable in all of its versions, 1+, but `nullable` was "2+". Restore the released attributes, or for a new field write `nullable = "1+"`.
}

package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4")
    record QuotaRequest(
            @KafkaField(defaultValue = "null") String groupId,
            //                         ^ [DefaultNull] groupId is null by default, so it must be nullable in all of its versions, 0+, but `nullable` was "none". For a new field, write `nullable = "0+"`. If the field is already released, undo your edit instead.
            @KafkaField(versions = "1+", nullable = "2+", defaultValue = "null") List<Integer> partitions) {}
            //                                                           ^ [DefaultNull] partitions is null by default, so it must be nullable in all of its versions, 1+, but `nullable` was "2+". For a new field, write `nullable = "1+"`. If the field is already released, undo your edit instead.
}

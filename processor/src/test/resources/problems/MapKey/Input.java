package org.example;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import java.util.List;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0-4", flexible = "0+")
    record QuotaRequest(@KafkaField(mapKey = true) int id, List<Entry> entries) {}
    //                                       ^ [MapKey] id cannot be a map key: it is a field of the message, and not of a list element. Remove `mapKey`.

    record Entry(
            @KafkaField(mapKey = true) int allowed,
            @KafkaField(mapKey = true) int[] array,
            //                   ^ [MapKey] array cannot be a map key: it is an int[]. Remove `mapKey`.
            @KafkaField(mapKey = true) Part allowedToo,
            @KafkaField(mapKey = true) List<String> likewise,
            @KafkaField(mapKey = true, tag = 0) int tagged) {}
            //                   ^ [MapKey] tagged cannot be a map key: it is tagged. Remove `mapKey`.

    record Part(int id) {}
}

package org.example;

import dev.wirecord.annotation.*;
import java.util.*;

class Input {

    @KafkaMessage(apiKey = 1000, versions = "0")
    record QuotaRequest(
            @KafkaField(entityType = EntityType.TOPIC_NAME) Map<String, Long> quotas,
    //                                         ^ [EntityInMap] `entityType` cannot mark the keys or values of the map quotas, so `Filter.authorize` cannot see those names. Remove it, and check the names in the handler. If the field is not released yet, you can instead declare a list of records, and mark the component that has the name.
            @KafkaField(entityType = EntityType.GROUP_ID) Optional<Map<Integer, String>> groups,
    //                                         ^ [EntityInMap] `entityType` cannot mark the keys or values of the map groups, so `Filter.authorize` cannot see those names. Remove it, and check the names in the handler. If the field is not released yet, you can instead declare a list of records, and mark the component that has the name.
            List<Quota> marked) {}

    record Quota(@KafkaField(entityType = EntityType.TOPIC_NAME) String topic, long quota) {}
}

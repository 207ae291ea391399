package org.example;

import dev.wirecord.annotation.*;
import java.time.Duration;

class Input {

    @KafkaMessage(apiKey = 1002)
    record BookRequest(Duration hold) {}
 // ^ [DefaultUnstated] BookRequest is locked with other bytes than its defaults give it. To keep them, write `flexible = "none", adapters = dev.wirecord.type.MillisDuration.class` in its @KafkaMessage.

    @KafkaMessage(apiKey = 900)
    record CancelRequest(String id) {}
 // ^ [DefaultUnstated] CancelRequest has a key below 1000, and so Kafka's defaults, which allow no tagged field, lose the message of a rejection and truncate times. For a new API, choose a key of 1000 or more, or write `flexible = "0+"` in its @KafkaMessage. To match an existing format, write `flexible = "none"` in its @KafkaMessage.
}

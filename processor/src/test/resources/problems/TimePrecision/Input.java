package org.example;

import dev.wirecord.annotation.*;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

class Input {

    @KafkaMessage(apiKey = 1001)
    record UsageRequest(Map<Instant, Long> counts) {}
 // ^ [TimePrecision] UsageRequest would truncate the time in counts to milliseconds, so its reader would get another value than was sent. If milliseconds are enough, write `adapters = dev.wirecord.type.MillisInstant.class` in its @KafkaMessage. Otherwise see "Times in an API" in the manual's types.md.

    @KafkaMessage(apiKey = 900, flexible = "0+")
    record WaitRequest(Duration timeout) {}
 // ^ [TimePrecision] WaitRequest would truncate the time in timeout to milliseconds, so its reader would get another value than was sent. To keep nanoseconds, write `adapters = dev.wirecord.type.ExactDuration.class` in its @KafkaMessage. If milliseconds are enough, write `adapters = dev.wirecord.type.MillisDuration.class` in its @KafkaMessage.
}

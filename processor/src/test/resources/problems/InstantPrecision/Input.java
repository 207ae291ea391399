package org.example;

import dev.wirecord.annotation.*;
import java.time.Instant;

class Input {

    @KafkaMessage(type = MessageType.REQUEST, apiKey = 900, versions = "0")
    record StatementRequest(Instant after) {}
 // ^ [InstantPrecision] StatementRequest would truncate the Instant in after to milliseconds, so its reader would get another time than was sent. To keep nanoseconds, write `adapters = ExactInstant.class` in its @KafkaMessage. If a deployed program already has that field, write `adapters = MillisInstant.class` in its @KafkaMessage, which keeps the bytes.
}

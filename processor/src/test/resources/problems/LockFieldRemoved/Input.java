package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String id) {}
 // ^ note [LockFieldRemoved] note was removed from Order, so its stored values are no longer read, and released programs read it as null in new values. Restore it if you meant to rename or move it, or if the event is a Kafka key, whose bytes must not change.
}

package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaEvent(byName = true)
    record Order(String id) {}
 // ^ note [LockFieldRemoved] Note was removed from Order, so stored values are now read without it, also if it was moved to another record or field. Released programs read it as missing from new values, and its name stays reserved for its type. If it was renamed or moved, restore it. Do the same if the event is a key: new keys would have other bytes, and would miss their partition and their state in Kafka Streams or Flink.
}

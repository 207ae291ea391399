package com.example;

import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetReset;
import io.micronaut.configuration.kafka.annotation.Topic;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Gets its deserializers from configs. Its parameter's type would select JSON. */
@KafkaListener(groupId = "audit", offsetReset = OffsetReset.EARLIEST)
class Audit {

    private final List<Object> seen = new CopyOnWriteArrayList<>();

    @Topic("accepted")
    void add(Object event) {
        seen.add(event);
    }

    List<Object> seen() {
        return seen;
    }
}

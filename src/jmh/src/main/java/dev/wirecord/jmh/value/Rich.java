package dev.wirecord.jmh.value;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.MillisInstant;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** A value with Java types that need a conversion: an enum, a timestamp, an optional and a map. */
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+", adapters = MillisInstant.class)
public record Rich(long id, Status status, Instant created, Optional<String> note, Map<String, String> labels) {

    public enum Status {
        @KafkaCode(0)
        NEW,
        @KafkaCode(1)
        PAID,
        @KafkaCode(2)
        SHIPPED,
        @KafkaCode(3)
        CANCELLED
    }
}

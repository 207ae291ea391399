package org.example.freight;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.io.Serializable;
import java.time.LocalTime;

/** A sealed interface with two empty cases and a fallback. */
public sealed interface Proof extends Serializable {
    @KafkaCode(0)
    record Signature(String name, LocalTime at) implements Proof {}

    @KafkaCode(1)
    record Pending() implements Proof {}

    @KafkaCode(2)
    record Waived() implements Proof {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements Proof {}
}

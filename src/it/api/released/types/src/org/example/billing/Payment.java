package org.example.billing;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.TaggedFields;
import java.time.LocalDate;

/** A sealed interface with an empty case and a fallback. */
public sealed interface Payment {

    @KafkaCode(0)
    record Card(String token, Currency currency) implements Payment {}

    @KafkaCode(1)
    record Cash() implements Payment {}

    @KafkaCode(2)
    record Transfer(String account, LocalDate booked) implements Payment {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements Payment {}
}

package org.example.rental;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.util.Map;

/** A sealed event that is also stored as Jackson's JSON. */
@KafkaEvent
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Damage.Reported.class, name = "reported"),
    @JsonSubTypes.Type(value = Damage.Dismissed.class, name = "dismissed")
})
public sealed interface Damage {
    @KafkaCode(0)
    record Reported(
            String booking,
            OpenEnum<Booking.Status> status,
            Map<OpenEnum<Booking.Fuel>, Integer> levels,
            @KafkaField(tag = 0) BigDecimal estimate,
            TaggedFields unknown)
            implements Damage {}

    @KafkaCode(1)
    record Dismissed() implements Damage {}

    @KafkaUnknown
    record Other(TaggedFields fields) implements Damage {}
}

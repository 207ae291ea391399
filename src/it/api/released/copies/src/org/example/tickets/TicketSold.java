package org.example.tickets;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaName;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedFields;
import java.util.Map;

/** The original event. An earlier generation had the component {@code Long discount}. */
@KafkaEvent(byName = true)
public record TicketSold(String id, Long cents, OpenEnum<Seat> seat, Map<String, Object> extras, TaggedFields unknown) {

    public enum Seat {
        @KafkaName("stalls")
        FLOOR,
        BALCONY
    }
}

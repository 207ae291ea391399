package org.example.delivery;

import dev.wirecord.annotation.*;
import java.time.*;
import java.util.Date;

/** The fields for which the attribute has always had its effect. */
@KafkaEvent
public record Invoice(
        @KafkaField(type = WireType.UINT16) Integer count,
        @KafkaField(type = WireType.UINT16) Day billed,

        @KafkaField(type = WireType.UINT16, adapter = Week.class)
        Week period,

        @KafkaField(type = WireType.UINT32) Date sent,
        @KafkaField(type = WireType.UINT16, absent = "0") LocalDate paid,

        @KafkaField(type = WireType.UINT16, nullable = "none")
        LocalDate issued) {

    public record Week(LocalDate monday) {
        public static LocalDate toWire(Week week) {
            return week.monday();
        }

        public static Week fromWire(LocalDate monday) {
            return new Week(monday);
        }
    }
}

package org.example.tracking;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.flink.WirecordTypeInfoFactory;
import dev.wirecord.type.LongText;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import org.apache.flink.api.common.typeinfo.TypeInfo;

/** A state value with two versions and a draft, and with every kind of entry that a serializer snapshot lists. */
@TypeInfo(WirecordTypeInfoFactory.class)
@KafkaMessage(type = MessageType.DATA, versions = "0-2", flexible = "0+", latestVersionUnstable = true)
public record Event(
        int id,
        Status status,
        DayOfWeek day,
        RouteKey route,
        Place place,
        ZonedDateTime at,
        BigDecimal fee,
        @KafkaField(tag = 0, adapter = LongText.class) String note,
        @KafkaField(versions = "1+", nullable = "1+") Long delay,
        @KafkaField(versions = "2+") int draft) {

    public sealed interface Place {
        @KafkaCode(0)
        record Locker(int number) implements Place {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Place {}
    }

    /** Returns a value that needs version 0 for an even id, and version 1 for an odd id. */
    public static Event of(int id) {
        return new Event(
                id,
                Status.DELIVERED,
                DayOfWeek.MONDAY,
                RouteKey.of(id),
                id < 3 ? new Place.Locker(id) : new Place.Other(TaggedFields.of(TaggedField.of(1, (byte) 1, (byte) 0))),
                ZonedDateTime.parse("2024-01-31T09:30:00.000000001+01:00[Europe/Paris]"),
                new BigDecimal("19.90"),
                // The higher ids need a length prefix of two bytes.
                "x".repeat(20 * id),
                id % 2 == 0 ? null : Long.valueOf(id),
                0);
    }
}

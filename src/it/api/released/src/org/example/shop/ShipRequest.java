package org.example.shop;

import dev.wirecord.annotation.EntityType;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaStruct;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.annotation.WireType;
import dev.wirecord.codec.KafkaRequest;
import dev.wirecord.record.Records;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Asks a shop to send goods: a field of every kind that the annotations know. */
@KafkaMessage(apiKey = 1001, type = MessageType.REQUEST, versions = "0-3", flexible = "2+", listeners = "broker")
public record ShipRequest(
        UUID order,
        @KafkaField(entityType = EntityType.TOPIC_NAME) String depot,

        @KafkaField(versions = "1+", nullable = "1+", defaultValue = "null")
        String note,

        @KafkaField(versions = "1+", defaultValue = "30000", ignorable = true)
        int deadlineMs,

        List<Line> lines,
        @KafkaField(nullable = "2+") int[] shelves,
        @KafkaField(type = WireType.UINT16) int gate,
        boolean express,
        double weight,
        ByteBuffer label,
        @KafkaField(nullable = "0+") Records log,
        @KafkaField(versions = "3+") Address address,
        @KafkaField(versions = "2+", tag = 0) byte priority,

        @KafkaField(versions = "2+", tag = 1, nullable = "2+", defaultValue = "null")
        Address billing,

        TaggedFields taggedFields)
        implements KafkaRequest<ShipResponse> {

    /** One article. */
    public record Line(
            @KafkaField(mapKey = true) String article,
            short quantity,
            @KafkaField(versions = "1+", nullable = "1+") List<Long> serials) {}

    /** Where to. */
    @KafkaStruct(name = "Destination")
    public record Address(
            String street, @KafkaField(defaultValue = "7") long city) {}
}

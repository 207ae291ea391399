package org.example.tracking;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.flink.WirecordTypeInfoFactory;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.flink.api.common.typeinfo.TypeInfo;

/** A key whose implicit hash code, and so its key group, depends on the hash codes of Wirecord's types. */
@TypeInfo(WirecordTypeInfoFactory.class)
@KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
public record RouteKey(
        OpenEnum<Status> status,
        OpenEnum<DayOfWeek> day,
        Leg first,
        List<Leg> legs,
        Set<String> labels,
        Map<String, Integer> limits,
        TaggedFields unknown) {

    public record Leg(String city, List<Integer> gates) {}

    static RouteKey of(int id) {
        return new RouteKey(
                id % 2 == 0 ? OpenEnum.of(Status.DELIVERED) : OpenEnum.unknown(9),
                id % 3 == 0 ? OpenEnum.of(DayOfWeek.FRIDAY) : OpenEnum.unknown("HOLIDAY"),
                new Leg("Bergen", List.of()),
                List.of(new Leg("Oslo", List.of(id, 1))),
                Set.of("a", "b"),
                Map.of("kg", 20),
                id % 2 == 1 ? TaggedFields.EMPTY : TaggedFields.of(TaggedField.of(7, (byte) id)));
    }
}

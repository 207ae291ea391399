package dev.wirecord.flink;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.type.TaggedFields;
import org.apache.flink.api.common.typeinfo.TypeInfo;

/** A record with an ignorable field in version 1, and another field in the draft version 2. */
@TypeInfo(WirecordTypeInfoFactory.class)
@KafkaMessage(type = MessageType.DATA, versions = "0-2", flexible = "0+", latestVersionUnstable = true)
record Parcel(
        String id,
        @KafkaField(versions = "1+", ignorable = true) byte hint,
        @KafkaField(versions = "2+") byte draft,
        TaggedFields unknown) {

    static Parcel of(String id, int hint, int draft) {
        return new Parcel(id, (byte) hint, (byte) draft, TaggedFields.EMPTY);
    }
}

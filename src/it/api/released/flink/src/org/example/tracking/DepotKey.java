package org.example.tracking;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.flink.WirecordTypeInfoFactory;
import org.apache.flink.api.common.typeinfo.TypeInfo;

/** A key with a plain enum and a declared, stable hash code. Its constructor rejects default and random values. */
@TypeInfo(WirecordTypeInfoFactory.class)
@KafkaMessage(type = MessageType.DATA, versions = "0")
public record DepotKey(String name, Status status) {

    public DepotKey {
        if (!name.startsWith("depot-")) {
            throw new IllegalArgumentException("name must start with depot-, but was " + name);
        }
    }

    static DepotKey of(int id) {
        return new DepotKey("depot-" + id, Status.DELIVERED);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + status.name().hashCode();
    }
}

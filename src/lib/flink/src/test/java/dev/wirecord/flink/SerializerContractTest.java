package dev.wirecord.flink;

import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeutils.SerializerTestBase;
import org.apache.flink.api.common.typeutils.TypeSerializer;

/** Runs Flink's own tests for serializers. */
class SerializerContractTest extends SerializerTestBase<Parcel> {

    @Override
    protected TypeSerializer<Parcel> createSerializer() {
        return WirecordTypeInfo.of(Parcel.class).createSerializer(new SerializerConfigImpl());
    }

    @Override
    protected int getLength() {
        return -1;
    }

    @Override
    protected Class<Parcel> getTypeClass() {
        return Parcel.class;
    }

    @Override
    protected Parcel[] getTestData() {
        return new Parcel[] {
            Parcel.of("", 0, 0),
            Parcel.of("x".repeat(20_000), 1, 0),
            new Parcel("a", (byte) 0, (byte) 0, TaggedFields.of(TaggedField.of(7, (byte) 1)))
        };
    }
}

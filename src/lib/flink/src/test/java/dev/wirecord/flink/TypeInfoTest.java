package dev.wirecord.flink;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaUnknown;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.record.Records;
import dev.wirecord.type.OpenEnum;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeHint;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.api.java.typeutils.runtime.kryo.KryoSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.InstantiationUtil;
import org.junit.jupiter.api.Test;

class TypeInfoTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    @SuppressWarnings("ArrayRecordComponent") // The copy of the array is under test.
    record Mutable(byte[] array, ByteBuffer buffer, Instant time) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0", latestVersionUnstable = true)
    record OnlyDraft(byte id) {}

    sealed interface Payment {
        @KafkaCode(0)
        record Card(List<String> tokens) implements Payment {}
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Rich(
            List<Integer> few,
            List<Long> longs,
            List<OpenEnum<DayOfWeek>> days,
            Set<String> set,
            Map<String, Integer> map,
            Optional<Payment> payment,
            Records records,
            TaggedFields unknown) {}

    private static final TypeSerializer<Parcel> PARCELS = serializer(WirecordTypeInfo.of(Parcel.class));

    static <T> TypeSerializer<T> serializer(TypeInformation<T> type) {
        return type.createSerializer(new SerializerConfigImpl());
    }

    static <T> String write(TypeSerializer<T> serializer, T value) throws IOException {
        DataOutputSerializer out = new DataOutputSerializer(16);
        serializer.serialize(value, out);
        return HexFormat.of().formatHex(out.getCopyOfBuffer());
    }

    static <T> T read(TypeSerializer<T> serializer, String hex) throws IOException {
        return serializer.deserialize(new DataInputDeserializer(HexFormat.of().parseHex(hex)));
    }

    @Test
    void valuesHaveALengthAndTheLowestVersionThatLosesNothing() throws IOException {
        assertEquals("05" + "0000026100", write(PARCELS, Parcel.of("a", 0, 0)));
        assertEquals("06" + "000102610500", write(PARCELS, Parcel.of("a", 5, 0)));
        assertEquals("00", write(PARCELS, null));
        assertEquals("cd01" + "0000c901" + "61".repeat(200) + "00", write(PARCELS, Parcel.of("a".repeat(200), 0, 0)));
        assertNull(read(PARCELS, "00"));
        assertNull(PARCELS.copy(null));
    }

    @KafkaEvent(byName = false)
    sealed interface Change {
        @KafkaCode(0)
        record Renamed(String name) implements Change {}

        @KafkaUnknown
        record Other(TaggedFields fields) implements Change {}
    }

    @Test
    void aSealedEventIsOneType() throws IOException {
        TypeSerializer<Change> changes = serializer(WirecordTypeInfo.of(Change.class));
        Change renamed = new Change.Renamed("a");

        assertEquals(renamed, read(changes, write(changes, renamed)));
        assertEquals(renamed, changes.copy(renamed));
        assertTrue(changes.snapshotConfiguration()
                .resolveSchemaCompatibility(changes.snapshotConfiguration())
                .isCompatibleAsIs());
    }

    @Test
    void valuesAreReadAndCopiedOneAfterTheOther() throws IOException {
        Parcel large = new Parcel("a".repeat(20_000), (byte) 1, (byte) 0, TaggedFields.of(TaggedField.of(4, (byte) 9)));
        DataInputDeserializer in =
                new DataInputDeserializer(HexFormat.of().parseHex(write(PARCELS, large) + "00" + "050000026100"));
        DataOutputSerializer out = new DataOutputSerializer(16);
        for (int i = 0; i < 3; i++) {
            PARCELS.copy(in, out);
        }
        DataInputDeserializer copy = new DataInputDeserializer(out.getCopyOfBuffer());

        assertEquals(large, PARCELS.deserialize(copy));
        assertNull(PARCELS.deserialize(large, copy));
        assertEquals(Parcel.of("a", 0, 0), PARCELS.deserialize(PARCELS.createInstance(), copy));
        assertEquals(0, copy.available());
    }

    @Test
    void corruptLengthsAreRejected() {
        assertThrows(EOFException.class, () -> read(PARCELS, "050000"));
        assertEquals(
                "corrupt data: the length of a value must be a non-negative int32",
                assertThrows(IOException.class, () -> read(PARCELS, "ffffffff0f"))
                        .getMessage());
    }

    @Test
    void draftIsWrittenOnlyOnRequestOrIfThereIsNoOtherVersion() throws IOException {
        Parcel draft = Parcel.of("a", 0, 1);

        assertThrows(UnsupportedVersionException.class, () -> write(PARCELS, draft));
        assertEquals(draft, serializer(WirecordTypeInfo.of(Parcel.class, "0-2")).copy(draft));
        assertEquals("03000007", write(serializer(WirecordTypeInfo.of(OnlyDraft.class)), new OnlyDraft((byte) 7)));
    }

    @Test
    void copySharesNothingAndEqualsWhatCrossesTheNetwork() throws IOException {
        TypeSerializer<Mutable> serializer = serializer(WirecordTypeInfo.of(Mutable.class));
        byte[] bytes = {1};
        Mutable value = new Mutable(bytes, ByteBuffer.wrap(bytes), Instant.ofEpochSecond(0, 1_999_999));

        Mutable copy = serializer.copy(value);
        Mutable sent = read(serializer, write(serializer, value));
        bytes[0] = 2;

        assertArrayEquals(new byte[] {1}, copy.array());
        assertEquals(ByteBuffer.wrap(new byte[] {1}), copy.buffer());
        assertEquals(1, value.buffer().remaining());
        assertEquals(Instant.ofEpochMilli(1), copy.time());
        assertEquals(sent.time(), copy.time());
    }

    @Test
    void typesAreEqualIfRecordAndRangeAre() throws Exception {
        WirecordTypeInfo<Parcel> type = WirecordTypeInfo.of(Parcel.class);

        assertEquals(type, InstantiationUtil.clone(type));
        assertEquals(type.hashCode(), WirecordTypeInfo.of(Parcel.class, "0+").hashCode());
        assertEquals(PARCELS, InstantiationUtil.clone(PARCELS));
        assertNotEquals(type, WirecordTypeInfo.of(Parcel.class, "0-0"));
        assertNotEquals(type, WirecordTypeInfo.of(Rich.class));
    }

    @Test
    void factoryAppliesToFunctionsTuplesAndState() {
        WirecordTypeInfo<Parcel> type = WirecordTypeInfo.of(Parcel.class);
        ValueStateDescriptor<Parcel> state = new ValueStateDescriptor<>("last", Parcel.class);
        state.initializeSerializerUnlessSet(new ExecutionConfig());

        assertEquals(
                type,
                new StreamExecutionEnvironment()
                        .fromData("a")
                        .map(id -> Parcel.of(id, 0, 0))
                        .getType());
        assertEquals(Types.TUPLE(Types.STRING, type), new TypeHint<Tuple2<String, Parcel>>() {}.getTypeInfo());
        assertEquals(PARCELS, state.getSerializer());
    }

    @Test
    void decodedValuesAlsoSurviveFlinksKryoSerializer() throws Exception {
        Rich handBuilt = new Rich(
                List.of(1, 2),
                List.of(3L),
                List.of(OpenEnum.of(DayOfWeek.MONDAY), OpenEnum.unknown("SOMEDAY")),
                Set.of("a", "b"),
                Map.of("a", 1),
                Optional.of(new Payment.Card(List.of("t"))),
                Records.of(new byte[] {1, 2}),
                TaggedFields.of(TaggedField.of(4, (byte) 9)));
        Rich decoded = serializer(WirecordTypeInfo.of(Rich.class)).copy(handBuilt);
        KryoSerializer<Object> kryo = new KryoSerializer<>(Object.class, new SerializerConfigImpl());

        assertEquals(handBuilt, read(kryo, write(kryo, decoded)));
        // Kryo returns a record as its own copy, so copy the components.
        for (var component : Rich.class.getRecordComponents()) {
            assertEquals(
                    component.getAccessor().invoke(handBuilt),
                    kryo.copy(component.getAccessor().invoke(decoded)));
        }
    }
}

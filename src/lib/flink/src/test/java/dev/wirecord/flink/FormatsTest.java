package dev.wirecord.flink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.functions.util.ListCollector;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.api.common.typeinfo.TypeInfo;
import org.apache.flink.api.common.typeinfo.TypeInfoFactory;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.SimpleUserCodeClassLoader;
import org.apache.flink.util.UserCodeClassLoader;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

/** The schemas are cloned, as Flink does when it deploys a job. */
class FormatsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Unannotated(int id) {}

    @TypeInfo(CeilingFactory.class)
    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record Capped(int id) {}

    public static final class CeilingFactory extends TypeInfoFactory<Capped> {
        @Override
        public TypeInformation<Capped> createTypeInfo(Type type, Map<String, TypeInformation<?>> parameters) {
            return WirecordTypeInfo.of(Capped.class, "0-0");
        }
    }

    private static final byte[] VERSION_0 = HexFormat.of().parseHex("0000026100");
    private static final byte[] VERSION_1 = HexFormat.of().parseHex("000102610500");
    private static final byte[] JSON = "{\"id\":\"a\"}".getBytes(UTF_8);

    @Test
    void sinkWritesTheLowestVersionAndTombstones() throws Exception {
        var schema = InstantiationUtil.clone(WirecordSerializationSchema.of(Parcel.class, "0+"));

        assertArrayEquals(VERSION_0, schema.serialize(Parcel.of("a", 0, 0)));
        assertArrayEquals(VERSION_1, schema.serialize(Parcel.of("a", 5, 0)));
        assertNull(schema.serialize(null));
        String message = assertThrows(SerializationException.class, () -> schema.serialize(Parcel.of("a", 0, 1)))
                .getMessage();
        assertTrue(message.startsWith("Failed to serialize data: Parcel") && message.contains("draft"), message);
    }

    // Version 0 shows that the default range starts at 1.
    @KafkaEvent(byName = false, versions = "0-1")
    record Scanned(String depot, Duration took) {}

    @Test
    void anEventNeedsNoVersionInSinksOrState() throws Exception {
        Scanned event = new Scanned(null, Duration.ofNanos(5));
        String hex = "0001" + "00" + "01" + "0000000000000000" + "00000005" + "00" + "00";
        var sink = InstantiationUtil.clone(WirecordSerializationSchema.of(Scanned.class));
        var state = TypeInfoTest.serializer(WirecordTypeInfo.of(Scanned.class));

        assertEquals(hex, HexFormat.of().formatHex(sink.serialize(event)));
        assertEquals(List.of(event), read(WirecordDeserializationSchema.of(Scanned.class), sink.serialize(event)));
        assertEquals("12" + hex, TypeInfoTest.write(state, event));
        assertEquals(event, TypeInfoTest.read(state, "12" + hex));
        assertEquals(event, state.copy(event));
    }

    @Test
    void sourceReadsEveryVersionAndDropsTombstones() throws Exception {
        var schema = InstantiationUtil.clone(WirecordDeserializationSchema.of(Parcel.class));

        assertEquals(List.of(Parcel.of("a", 0, 0), Parcel.of("a", 5, 0)), read(schema, VERSION_0, null, VERSION_1));
    }

    @Test
    void unreadableRecordFailsWithItsLikelyCause() {
        IOException error =
                assertThrows(IOException.class, () -> read(WirecordDeserializationSchema.of(Parcel.class), JSON));

        assertEquals(
                "Failed to deserialize data: Parcel: unsupported version; the data has version 31522 and this reader supports"
                        + " versions 0-2. Likely cause: the data is JSON from another serializer",
                error.getMessage());
        assertInstanceOf(UnsupportedVersionException.class, error.getCause());
    }

    @Test
    void skippedRecordsAreCounted() throws Exception {
        var schema = InstantiationUtil.clone(
                WirecordDeserializationSchema.of(Parcel.class).skippingUnreadable());
        Map<String, Counter> counters = new HashMap<>();
        schema.open(new DeserializationSchema.InitializationContext() {
            @Override
            public MetricGroup getMetricGroup() {
                return new UnregisteredMetricsGroup() {
                    @Override
                    public Counter counter(String name) {
                        return counters.computeIfAbsent(name, super::counter);
                    }
                };
            }

            @Override
            public UserCodeClassLoader getUserCodeClassLoader() {
                return SimpleUserCodeClassLoader.create(Parcel.class.getClassLoader());
            }
        });

        assertEquals(List.of(Parcel.of("a", 0, 0)), read(schema, JSON, null, VERSION_0, new byte[0]));
        assertEquals(2, counters.get("numUnreadableRecords").getCount());
    }

    @Test
    void sourceProducesTheTypeThatOtherOperatorsHave() {
        assertEquals(
                WirecordTypeInfo.of(Unannotated.class),
                WirecordDeserializationSchema.of(Unannotated.class).getProducedType());
        assertEquals(
                WirecordTypeInfo.of(Capped.class, "0-0"),
                WirecordDeserializationSchema.of(Capped.class).getProducedType());
    }

    @Test
    void wrongArgumentsFailBeforeTheJobIsSubmitted() {
        assertThrows(UnknownApiException.class, () -> WirecordDeserializationSchema.of(String.class));
        assertThrows(UnknownApiException.class, () -> WirecordTypeInfo.of(String.class));
        assertThrows(UnsupportedVersionException.class, () -> WirecordSerializationSchema.of(Parcel.class, "3+"));
        assertThrows(UnsupportedVersionException.class, () -> WirecordTypeInfo.of(Parcel.class, "3"));
        assertThrows(IllegalArgumentException.class, () -> WirecordTypeInfo.of(Parcel.class, "latest"));
    }

    private static <T> List<T> read(DeserializationSchema<T> schema, byte[]... messages) throws IOException {
        List<T> values = new ArrayList<>();
        for (byte[] message : messages) {
            schema.deserialize(message, new ListCollector<>(values));
        }
        return values;
    }
}

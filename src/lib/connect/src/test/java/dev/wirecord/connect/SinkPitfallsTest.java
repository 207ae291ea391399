package dev.wirecord.connect;

import static dev.wirecord.connect.Messages.converter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import dev.wirecord.codec.MessageCodec;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaProjector;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.transforms.TimestampConverter;
import org.junit.jupiter.api.Test;

/** Checks the manual's warnings about what Kafka's own classes do with a sink's records. */
class SinkPitfallsTest {

    private static final Instant TIME = Instant.parse("2026-01-31T09:30:00.987654321Z");

    @KafkaEvent(byName = false)
    record Visit(Instant instant, OffsetDateTime offset) {}

    @KafkaEvent(byName = false)
    record Original(String note) {}

    @KafkaEvent(byName = false, name = "Original")
    record Renamed(String comment) {}

    @KafkaEvent(byName = false, name = "Original")
    record NameKept(@KafkaField(name = "Note") String comment) {}

    @KafkaEvent(byName = true)
    @SuppressWarnings("wirecord") // There is no wire lock.
    record NameKeptByName(@KafkaField(name = "note") String comment) {}

    @Test
    void timestampConverterReadsNanosecondsAsMilliseconds() {
        long misread = TIME.getEpochSecond() * 1_000 + 987_654_321;

        assertEquals(misread, epochMillis("instant", "nanos"));
        assertEquals(TIME.toEpochMilli(), epochMillis("instant", "millis"));
        assertEquals(misread, epochMillis("offset", "millis"));
    }

    private static long epochMillis(String field, String precision) {
        SchemaAndValue data = toConnect(
                SinkPitfallsTest_VisitCodec.INSTANCE,
                new Visit(TIME, TIME.atOffset(ZoneOffset.UTC)),
                "time.precision",
                precision);
        try (var transformation = new TimestampConverter.Value<SinkRecord>()) {
            transformation.configure(
                    Map.of("field", field, "target.type", "unix", "format", "yyyy-MM-dd'T'HH:mm:ss.SSSX"));
            SinkRecord record = new SinkRecord("t", 0, null, null, data.schema(), data.value(), 0);
            return ((Struct) transformation.apply(record).value()).getInt64(field);
        }
    }

    @Test
    void schemaProjectorDropsARenamedFieldUnlessItKeepsItsName() {
        assertNull(projectOntoOriginal(SinkPitfallsTest_RenamedCodec.INSTANCE, new Renamed("gift"))
                .get("note"));
        assertEquals(
                "gift",
                projectOntoOriginal(SinkPitfallsTest_NameKeptCodec.INSTANCE, new NameKept("gift"))
                        .get("note"));
        assertEquals(
                "Struct{note=gift}",
                toConnect(SinkPitfallsTest_NameKeptByNameCodec.INSTANCE, new NameKeptByName("gift"))
                        .value()
                        .toString());
    }

    private static <T> Struct projectOntoOriginal(MessageCodec<T> codec, T value) {
        Schema original = toConnect(SinkPitfallsTest_OriginalCodec.INSTANCE, new Original(""))
                .schema();
        SchemaAndValue data = toConnect(codec, value);
        assertEquals(original.version(), data.schema().version());
        return (Struct) SchemaProjector.project(data.schema(), data.value(), original);
    }

    private static <T> SchemaAndValue toConnect(MessageCodec<T> codec, T value, String... configs) {
        byte[] stored = codec.encodeWithVersion(value, 1);
        return converter(value.getClass(), configs).toConnectData("t", stored);
    }
}

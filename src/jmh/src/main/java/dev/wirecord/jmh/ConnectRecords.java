package dev.wirecord.jmh;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.connect.WirecordConverter;
import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.jmh.value.Events;
import dev.wirecord.jmh.value.OrderPlaced;
import dev.wirecord.jmh.value.OrderPlacedCodec;
import dev.wirecord.serde.WirecordSerializer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.storage.Converter;

/** Converts records in both directions with one Connect converter. */
final class ConnectRecords {

    static final String TOPIC = "orders";

    private static final int SLOTS = 256;

    private final Converter converter;
    // Their number is a power of two.
    private final SchemaAndValue[] records;
    private final byte[][] serialized;
    private int slot;

    ConnectRecords(Converter converter, List<SchemaAndValue> records) {
        this.converter = converter;
        this.records = records.toArray(SchemaAndValue[]::new);
        this.serialized = records.stream()
                .map(record -> converter.fromConnectData(TOPIC, record.schema(), record.value()))
                .toArray(byte[][]::new);
    }

    /** Returns the exported schema of {@link OrderPlaced}. */
    static String eventSchema() {
        return SchemaPrinter.print(OrderPlacedCodec.INSTANCE.schema());
    }

    static Converter wirecord(String schema) {
        Converter converter = new WirecordConverter();
        converter.configure(Map.of("schema.text", schema), /* isKey= */ false);
        return converter;
    }

    /** Returns events as a sink gets them, and verifies that a source writes the serde's bytes for them. */
    static List<SchemaAndValue> events() {
        return events(
                OrderPlacedCodec.INSTANCE,
                Stream.generate(new Events()::orderPlaced).limit(SLOTS).toList());
    }

    /** Returns other events as {@link #events()} does. */
    static <T> List<SchemaAndValue> events(MessageCodec<T> codec, List<T> values) {
        Converter converter = wirecord(SchemaPrinter.print(codec.schema()));
        Serializer<T> serializer = WirecordSerializer.of(codec);
        return values.stream()
                .map(event -> {
                    byte[] bytes = serializer.serialize(TOPIC, event);
                    SchemaAndValue record = converter.toConnectData(TOPIC, bytes);
                    if (!Arrays.equals(bytes, converter.fromConnectData(TOPIC, record.schema(), record.value()))) {
                        throw new IllegalStateException("round trip of " + event + " changed its bytes");
                    }
                    return record;
                })
                .toList();
    }

    SchemaAndValue sink() {
        return converter.toConnectData(TOPIC, serialized[slot++ & (records.length - 1)]);
    }

    byte[] source() {
        SchemaAndValue record = records[slot++ & (records.length - 1)];
        return converter.fromConnectData(TOPIC, record.schema(), record.value());
    }
}

package dev.wirecord.connect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.support.Allocation;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;

/** Guards against work for each record that belongs to the schema. */
class AllocationTest {

    private static final String TOPIC = "orders";
    private static final int EXTRA_FIELDS = 19;

    @Test
    void aSinkAllocatesLessThanJsonConverter() {
        Converter ours = converter(1, 25);
        byte[] stored = ours.fromConnectData(TOPIC, null, order());
        SchemaAndValue data = ours.toConnectData(TOPIC, stored);
        Converter json = new JsonConverter();
        json.configure(Map.of(), /* isKey= */ false);
        byte[] text = json.fromConnectData(TOPIC, data.schema(), data.value());

        assertBelow(
                1,
                Allocation.of(() -> ours.toConnectData(TOPIC, stored)),
                Allocation.of(() -> json.toConnectData(TOPIC, text)));
    }

    @Test
    void aSourceAllocatesLittleMoreForTwentyVersions() {
        assertBelow(1.5, allocatedBySource(20, 25), allocatedBySource(1, 25));
    }

    @Test
    void aSourceAllocatesNoMoreForALongEnum() {
        assertBelow(1.2, allocatedBySource(1, 250), allocatedBySource(1, 25));
    }

    private static long allocatedBySource(int versions, int names) {
        Converter converter = converter(versions, names);
        byte[] stored = Objects.requireNonNull(converter.fromConnectData(TOPIC, null, order()));
        assertEquals(versions - 1, stored[1]);
        SchemaAndValue data = converter.toConnectData(TOPIC, stored);
        return Allocation.of(() -> converter.fromConnectData(TOPIC, data.schema(), data.value()));
    }

    private static void assertBelow(double factor, long actual, long baseline) {
        assertTrue(actual < factor * baseline, actual + " bytes were allocated, against " + baseline);
    }

    private static Map<String, Object> order() {
        Map<String, Object> order = new HashMap<>();
        order.put(
                "lines",
                IntStream.range(0, 20)
                        .mapToObj(i -> Map.of("sku", "sku-" + i, "cents", 999L * i, "unit", "UNIT_" + (100 + i)))
                        .toList());
        IntStream.rangeClosed(1, EXTRA_FIELDS).forEach(i -> order.put("extra" + i, i));
        return order;
    }

    /** Returns a converter whose schema has an enum with this many names, and gains a field in each later version. */
    private static Converter converter(int versions, int names) {
        String units =
                IntStream.range(0, names).mapToObj(i -> "UNIT_" + (100 + i)).collect(Collectors.joining(","));
        String extras = IntStream.rangeClosed(1, EXTRA_FIELDS)
                .mapToObj(i -> ", {'name': 'Extra%d', 'type': 'int32', 'versions': '%d+'}"
                        .formatted(i, Math.min(i, versions - 1)))
                .collect(Collectors.joining());
        String schema = """
                {'type': 'data', 'name': 'Order', 'validVersions': '0-%d', 'flexibleVersions': '0+', 'fields': [
                  {'name': 'Lines', 'type': '[]Line', 'versions': '0+', 'fields': [
                    {'name': 'Sku', 'type': 'string', 'versions': '0+'},
                    {'name': 'Cents', 'type': 'int64', 'versions': '0+'},
                    {'name': 'Unit', 'type': 'string', 'versions': '0+', 'about': '[wirecord: enum names=%s]'}]}%s]}
                """.formatted(versions - 1, units, extras);
        Converter converter = new WirecordConverter();
        converter.configure(Map.of("schema.text", schema.replace('\'', '"')), /* isKey= */ false);
        return converter;
    }
}

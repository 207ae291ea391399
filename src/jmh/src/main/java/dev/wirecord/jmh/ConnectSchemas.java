package dev.wirecord.jmh;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Measures a Connect source whose schema has many versions or long enums, beside the same records in a small schema. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 100)
public class ConnectSchemas {

    private static final int ADDED_FIELDS = 18;

    private ConnectRecords records;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        boolean isLarge = params.getBenchmark().endsWith("Ours");
        records = params.getBenchmark().contains(".versions")
                ? withVersions(isLarge ? 20 : 1)
                : new ConnectRecords(ConnectRecords.wirecord(withNames(isLarge ? 250 : 25)), ConnectRecords.events());
    }

    /** Adds a field in each new version of the event. Every record has all fields, so most versions must be ruled out. */
    private static ConnectRecords withVersions(int versions) {
        String fields = IntStream.range(0, ADDED_FIELDS)
                .mapToObj(i -> "{\"name\": \"Extra" + i + "\", \"type\": \"int32\", \"versions\": \""
                        + Math.min(3 + i, versions) + "+\"},")
                .collect(Collectors.joining());
        String schema = ConnectRecords.eventSchema()
                .replace("\"validVersions\": \"1-2\"", "\"validVersions\": \"1-" + versions + "\"")
                .replace("\"2+\"", "\"" + Math.min(2, versions) + "+\"")
                .replaceFirst("\"fields\": \\[", "$0" + fields);
        Converter converter = ConnectRecords.wirecord(schema);
        return new ConnectRecords(
                converter,
                ConnectRecords.events().stream()
                        .map(event -> withAddedFields((Struct) event.value(), converter, versions))
                        .toList());
    }

    private static SchemaAndValue withAddedFields(Struct event, Converter converter, int version) {
        Map<String, Object> fields = new HashMap<>();
        event.schema().fields().forEach(field -> fields.put(field.name(), event.get(field)));
        IntStream.range(0, ADDED_FIELDS).forEach(i -> fields.put("extra" + i, i + 1));
        byte[] bytes = converter.fromConnectData(ConnectRecords.TOPIC, null, fields);
        if (bytes[1] != version) {
            throw new IllegalStateException("expected version " + version + ", but was " + bytes[1]);
        }
        return converter.toConnectData(ConnectRecords.TOPIC, bytes);
    }

    /** Extends each enum of the event to this many names. */
    private static String withNames(int count) {
        return Pattern.compile("names=([A-Z_,]+)")
                .matcher(ConnectRecords.eventSchema())
                .replaceAll(names -> names.group()
                        + IntStream.range(names.group(1).split(",", -1).length, count)
                                .mapToObj(i -> ",UNUSED_" + (1000 + i))
                                .collect(Collectors.joining()));
    }

    @Benchmark
    public byte[] versionsOurs() {
        return records.source();
    }

    @Benchmark
    public byte[] versionsBaseline() {
        return records.source();
    }

    @Benchmark
    public byte[] enumNamesOurs() {
        return records.source();
    }

    @Benchmark
    public byte[] enumNamesBaseline() {
        return records.source();
    }
}

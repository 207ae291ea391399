package dev.wirecord.jmh;

import dev.wirecord.explain.SchemaPrinter;
import dev.wirecord.jmh.value.NamedEvent;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Converts an event for a sink and for a source. The baseline is {@code JsonConverter} without schemas. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 100)
public class ConnectValues {

    private static final String BUSINESS = "BUSINESS";

    /** The business event, which is stored by position, or a {@link NamedEvent}. */
    @Param({BUSINESS, "SMALL", "INVOICE", "LARGE_INVOICE", "SPARSE", "TRADES"})
    public String event;

    private ConnectRecords records;

    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) {
        NamedEvent named = event.equals(BUSINESS) ? null : NamedEvent.valueOf(event);
        String schema = named == null
                ? ConnectRecords.eventSchema()
                : SchemaPrinter.print(named.codec().schema());
        records = new ConnectRecords(
                params.getBenchmark().endsWith("Ours") ? ConnectRecords.wirecord(schema) : schemalessJson(),
                named == null ? ConnectRecords.events() : ConnectRecords.events(named.codec(), named.samples()));
    }

    private static Converter schemalessJson() {
        Converter converter = new JsonConverter();
        converter.configure(Map.of("schemas.enable", "false"), /* isKey= */ false);
        return converter;
    }

    @Benchmark
    public SchemaAndValue sinkOurs() {
        return records.sink();
    }

    @Benchmark
    public SchemaAndValue sinkBaseline() {
        return records.sink();
    }

    @Benchmark
    public byte[] sourceOurs() {
        return records.source();
    }

    @Benchmark
    public byte[] sourceBaseline() {
        return records.source();
    }
}

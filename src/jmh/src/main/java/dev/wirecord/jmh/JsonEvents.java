package dev.wirecord.jmh;

import dev.wirecord.jmh.value.JsonFormat;
import dev.wirecord.jmh.value.NamedEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Converts events by name to and from JSON strings with readable values. The baseline is Jackson databind. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class JsonEvents {

    @Param
    public NamedEvent event;

    /** How often the library writes and reads every event first, so that the JIT does not compile it for one alone. */
    @Param("300")
    public int profile;

    private JsonFormat format;

    /** Sets up only the measured library. */
    @Setup
    public void setUp(BenchmarkParams params) throws IOException {
        boolean isOurs = params.getBenchmark().endsWith("Ours");
        List<JsonFormat> formats = new ArrayList<>();
        for (NamedEvent each : profile > 1 ? List.of(NamedEvent.values()) : List.<NamedEvent>of()) {
            formats.add(format(each, isOurs));
        }
        JsonFormat.runAll(formats, profile);
        format = format(event, isOurs);
    }

    private static JsonFormat format(NamedEvent event, boolean isOurs) throws IOException {
        return isOurs ? JsonFormat.wirecord(event, /* isKept= */ true) : JsonFormat.jackson(event);
    }

    @Benchmark
    public String writeOurs() throws IOException {
        return format.write();
    }

    @Benchmark
    public String writeBaseline() throws IOException {
        return format.write();
    }

    @Benchmark
    public Record readOurs() throws IOException {
        return format.read();
    }

    @Benchmark
    public Record readBaseline() throws IOException {
        return format.read();
    }
}

package dev.wirecord.jmh;

import dev.wirecord.jmh.value.JsonFormat;
import dev.wirecord.jmh.value.JsonShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.BenchmarkParams;

/** Converts records to and from JSON strings with {@code WirecordJson}, and with Jackson databind as the baseline. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class JsonValues {

    @Param
    public JsonShape shape;

    /** How often the library writes and reads every shape first, so that the JIT does not compile it for one alone. */
    @Param("2000")
    public int profile;

    private JsonFormat format;

    /** Sets up only the measured library. */
    @Setup(Level.Trial)
    public void setUp(BenchmarkParams params) throws IOException {
        boolean isOurs = params.getBenchmark().endsWith("Ours");
        List<JsonFormat> formats = new ArrayList<>();
        for (JsonShape each : profile > 1 ? List.of(JsonShape.values()) : List.<JsonShape>of()) {
            formats.add(format(each, isOurs));
        }
        JsonFormat.runAll(formats, profile);
        format = format(shape, isOurs);
    }

    private static JsonFormat format(JsonShape shape, boolean isOurs) throws IOException {
        return isOurs ? JsonFormat.wirecord(shape) : JsonFormat.jackson(shape);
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

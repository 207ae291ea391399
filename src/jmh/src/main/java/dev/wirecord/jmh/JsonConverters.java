package dev.wirecord.jmh;

import dev.wirecord.jmh.value.JsonFormat;
import dev.wirecord.jmh.value.NamedEvent;
import java.io.IOException;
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

/** Calls {@code WirecordJson.of} for each value. The baseline keeps the converter. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 60)
public class JsonConverters {

    @Param({"SMALL", "INVOICE", "LARGE_INVOICE"})
    public NamedEvent event;

    private JsonFormat format;

    @Setup
    public void setUp(BenchmarkParams params) throws IOException {
        format = JsonFormat.wirecord(event, /* isKept= */ params.getBenchmark().endsWith("Baseline"));
    }

    @Benchmark
    public String writeOurs() throws IOException {
        return format.write();
    }

    @Benchmark
    public String writeBaseline() throws IOException {
        return format.write();
    }
}

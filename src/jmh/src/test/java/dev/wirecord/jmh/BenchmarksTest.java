package dev.wirecord.jmh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.jmh.report.RatioTable;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Every benchmark runs once, so that none rots. Their setups compare the bytes of all sides, which is the real test. */
@Tag("slow")
class BenchmarksTest {

    @Test
    void everyBenchmarkRuns() throws RunnerException {
        Options once = new OptionsBuilder()
                .mode(Mode.SingleShotTime)
                .forks(0)
                .warmupIterations(0)
                .measurementIterations(1)
                .param("profile", "1")
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .build();

        Collection<RunResult> results = new Runner(once).run();

        assertTrue(results.size() > Scenario.values().length * 6, () -> results.size() + " results");
        String table = RatioTable.of(results).toString();
        for (Scenario scenario : Scenario.values()) {
            assertTrue(table.contains("| Codecs " + scenario + " encode |"), table);
        }
        assertTrue(table.indexOf("| TopicValues CLICK serialize |") > table.indexOf("protobuf/ours"), table);
        assertTrue(table.indexOf("| LargeValues serialize |") > table.indexOf("ours/baseline"), table);
        assertEquals(0, table.lines().filter(line -> line.contains("NaN")).count(), table);
    }

    @Test
    void everyRequestAndResponseIsCompared() {
        List<String> lines = AllMessages.measure(0, 1, 1);
        long apis = Stream.of(ApiKeys.values()).filter(ApiKeys::hasValidVersion).count();
        assertTrue(
                lines.get(lines.size() - 1).startsWith("encode of " + 2 * apis + " messages: median"),
                lines.toString());
    }
}

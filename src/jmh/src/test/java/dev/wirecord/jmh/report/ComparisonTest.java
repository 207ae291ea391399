package dev.wirecord.jmh.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** Real forks of the smallest benchmark that has two sides. */
@Timeout(120)
@Tag("slow")
class ComparisonTest {

    private static final String TINY = "dev.wirecord.jmh.AfterLargeFrame.encode";

    @Test
    void everySideHasAForkThatMeasuresInTurn() throws IOException {
        List<Comparison> comparisons = Comparison.of(options("1"));
        assertEquals(
                List.of(TINY), comparisons.stream().map(Comparison::operation).toList());

        List<RunResult> results = comparisons.get(0).run();

        assertEquals(
                List.of(TINY + "Kafka", TINY + "Ours"),
                results.stream()
                        .map(result -> result.getParams().getBenchmark())
                        .toList());
        for (RunResult result : results) {
            assertEquals(3, result.getAggregatedResult().getIterationResults().size());
        }
    }

    @Test
    void aSideThatFailsEndsTheOther() {
        Options sound = Comparison.of(options("1")).get(0).benchmarks().get(0);
        Options failing =
                Comparison.of(options("no number")).get(0).benchmarks().get(1);
        Comparison comparison = new Comparison(TINY, List.of(sound, failing));

        assertThrows(CompletionException.class, comparison::run);
    }

    private static Options options(String profile) {
        return new OptionsBuilder()
                .include(TINY)
                .param("profile", profile)
                .forks(1)
                .warmupIterations(1)
                .warmupTime(TimeValue.milliseconds(10))
                .measurementIterations(3)
                .measurementTime(TimeValue.milliseconds(10))
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .build();
    }
}

package dev.wirecord.jmh.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Benchmarks that are compared with each other: an operation of every side. Each has a fork,
 * and the forks take turns, so that whatever else the machine does meets all of them.
 *
 * @param operation the benchmarks' name without the side
 * @param benchmarks each with what it needs to be the only one
 */
record Comparison(String operation, List<Options> benchmarks) {

    private static final Pattern SIDE =
            Pattern.compile("(Kafka|Ours|Limit|Protobuf|Avro|Fory|Sbe|Rebuilt|Typed|Baseline)$");

    /** All comparisons that {@code options} include. */
    static List<Comparison> of(Options options) {
        Map<String, List<Options>> benchmarks = new LinkedHashMap<>();
        for (BenchmarkListEntry benchmark : BenchmarkList.defaultList()
                .find(
                        OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
                        options.getIncludes(),
                        options.getExcludes())) {
            String operation = SIDE.matcher(benchmark.getUsername()).replaceFirst("");
            benchmarks
                    .computeIfAbsent(operation, key -> new ArrayList<>())
                    .add(only(benchmark, options).build());
        }
        return benchmarks.entrySet().stream()
                .map(entry -> new Comparison(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** JMH runs whatever one of the patterns includes, so that only leaving out can choose one. */
    private static ChainedOptionsBuilder only(BenchmarkListEntry benchmark, Options options) {
        // A benchmark with much code declares a longer warm-up.
        int warmUp = Math.max(
                options.getWarmupIterations().orElse(0),
                benchmark.getWarmupIterations().orElse(0));
        return new OptionsBuilder()
                .parent(options)
                .warmupIterations(warmUp)
                .exclude("^(?!" + Pattern.quote(benchmark.getUsername()) + "$)");
    }

    /**
     * Runs one fork of each benchmark.
     *
     * @throws CompletionException when one of them fails
     */
    List<RunResult> run() throws IOException {
        try (Turns turns = new Turns(benchmarks.size())) {
            List<CompletableFuture<Collection<RunResult>>> runs = benchmarks.stream()
                    .map(benchmark -> CompletableFuture.supplyAsync(
                            () -> run(benchmark, turns), run -> new Thread(run, operation).start()))
                    .toList();
            return runs.stream().flatMap(run -> run.join().stream()).toList();
        }
    }

    private static Collection<RunResult> run(Options benchmark, Turns turns) {
        Options inTurn = new OptionsBuilder()
                .parent(benchmark)
                .addProfiler(TurnProfiler.class, String.valueOf(turns.port()))
                .build();
        try {
            return new Runner(inTurn).run();
        } catch (RunnerException e) {
            // The others wait for this one.
            turns.close();
            throw new CompletionException(e);
        }
    }
}

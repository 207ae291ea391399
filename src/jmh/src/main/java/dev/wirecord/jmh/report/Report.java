package dev.wirecord.jmh.report;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs benchmarks and prints how the sides compare. Arguments are JMH's own, such as {@code -f 1 -wi 20 Codecs}; as many
 * forks as they say are as many rounds.
 */
public final class Report {

    private static final int ROUNDS = 3;

    // Short, so that the sides meet the same of what else is done on the machine.
    private static final TimeValue WARMUP_TURN = TimeValue.milliseconds(60);
    private static final TimeValue TURN = TimeValue.milliseconds(40);
    private static final int WARMUP_TURNS = 25;
    private static final int MEASURED_TURNS = 20;

    /** Page faults in a growing heap can slow down one side of a round by more than ten times. */
    private static final List<String> FIXED_HEAP = List.of("-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch");

    private Report() {}

    public static void main(String[] args) throws IOException, CommandLineOptionException {
        // JMH lets nobody else measure on a machine, but it is itself that does here.
        System.setProperty("jmh.ignoreLock", "true");
        CommandLineOptions arguments = new CommandLineOptions(args);
        List<Comparison> comparisons = Comparison.of(options(arguments));
        List<RunResult> results = new ArrayList<>();
        for (int round = 1; round <= Math.max(1, arguments.getForkCount().orElse(ROUNDS)); round++) {
            for (Comparison comparison : comparisons) {
                System.out.println("Round " + round + ": " + comparison.operation());
                results.addAll(comparison.run());
            }
        }
        System.out.println();
        System.out.print(RatioTable.of(results));
    }

    private static Options options(CommandLineOptions arguments) {
        return new OptionsBuilder()
                .parent(arguments)
                .forks(1)
                .jvmArgs(arguments.getJvmArgs().orElse(FIXED_HEAP).toArray(String[]::new))
                .warmupIterations(arguments.getWarmupIterations().orElse(WARMUP_TURNS))
                .warmupTime(arguments.getWarmupTime().orElse(WARMUP_TURN))
                .measurementIterations(arguments.getMeasurementIterations().orElse(MEASURED_TURNS))
                .measurementTime(arguments.getMeasurementTime().orElse(TURN))
                // Bytes per operation; what an operation allocates does not depend on the machine.
                .addProfiler(GCProfiler.class)
                .verbosity(VerboseMode.SILENT)
                .shouldFailOnError(true)
                .build();
    }
}

package dev.wirecord.jmh.report;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * A Markdown table with a row for each operation on each message, and the sides beside each other. Times are those of the
 * fastest iterations, as others on the machine make iterations slower and never faster. Ratios are not their quotients:
 * each iteration is compared with the one that the other side had in the same turn.
 */
public final class RatioTable {

    private static final String ALLOCATED = "gc.alloc.rate.norm";

    private static final Set<Side> PEERS = Set.of(Side.PROTOBUF, Side.AVRO, Side.FORY, Side.SBE, Side.REBUILT);

    private enum Side {
        KAFKA("Kafka"),
        OURS("Ours"),
        LIMIT("Limit"),
        PROTOBUF("Protobuf"),
        AVRO("Avro"),
        FORY("Fory"),
        SBE("Sbe"),
        /** Ours including the construction of the record, as the baseline for libraries that build their own objects. */
        REBUILT("Rebuilt"),
        /** Another library, or ours on a smaller input, where both sides report their time per unit of input. */
        BASELINE("Baseline"),
        /** The generated codec, as the baseline for code that avoids decoding. */
        TYPED("Typed");

        private final String suffix;

        Side(String suffix) {
            this.suffix = suffix;
        }
    }

    private final Map<String, Map<Side, List<BenchmarkResult>>> rows = new LinkedHashMap<>();

    /** The JDK of the forks, which differs from this JVM's with {@code -jvm}. */
    private String jdk = "";

    private RatioTable() {}

    /** The table of what was measured; results of one benchmark are in the order of their rounds. */
    public static RatioTable of(Collection<RunResult> results) {
        RatioTable table = new RatioTable();
        results.forEach(table::add);
        return table;
    }

    private void add(RunResult result) {
        jdk = result.getParams().getVmVersion();
        String label = label(result.getParams());
        for (Side side : Side.values()) {
            if (label.endsWith(side.suffix)) {
                String row = label.substring(0, label.length() - side.suffix.length());
                rows.computeIfAbsent(row, key -> new EnumMap<>(Side.class))
                        .computeIfAbsent(side, key -> new ArrayList<>())
                        .addAll(result.getBenchmarkResults());
            }
        }
    }

    /** The class, the parameters that tell rows apart, and the method, which ends with the side. */
    private static String label(BenchmarkParams params) {
        String[] path = params.getBenchmark().split("\\.");
        StringBuilder label = new StringBuilder(path[path.length - 2]);
        for (String key : params.getParamsKeys()) {
            if (!key.equals("profile")) {
                label.append(' ').append(params.getParam(key));
            }
        }
        return label.append(' ').append(path[path.length - 1]).toString();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append("JDK ").append(jdk).append(", ");
        text.append(LocalDate.now(ZoneOffset.UTC)).append(", ns and bytes an operation, medians of all rounds\n\n");
        List<String> besideKafka = new ArrayList<>();
        List<String> besidePeers = new ArrayList<>();
        List<String> besideTyped = new ArrayList<>();
        List<String> besideBaseline = new ArrayList<>();
        rows.forEach((name, sides) -> {
            if (PEERS.stream().anyMatch(sides::containsKey)) {
                besidePeers.add(peersRow(name, sides));
            } else if (sides.containsKey(Side.TYPED)) {
                besideTyped.add(baselineRow(name, sides, Side.TYPED));
            } else if (sides.containsKey(Side.BASELINE)) {
                besideBaseline.add(baselineRow(name, sides, Side.BASELINE));
            } else {
                besideKafka.add(row(name, sides));
            }
        });
        appendTable(
                text,
                "| operation | kafka | ours | limit | kafka/ours | ours/limit | kafka B | ours B | limit B | ours/kafka B |",
                besideKafka);
        appendTable(
                text,
                "| operation | ours | protobuf/ours | avro/ours | fory/ours | sbe/ours | ours B | protobuf B | avro B | fory B | sbe B |",
                besidePeers);
        appendTable(text, "| operation | typed | ours | ours/typed | typed B | ours B |", besideTyped);
        appendTable(text, "| operation | baseline | ours | ours/baseline | baseline B | ours B |", besideBaseline);
        return text.toString();
    }

    private static void appendTable(StringBuilder text, String header, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append(header)
                    .append('\n')
                    .append(header.replaceAll("[^|]+", "---"))
                    .append('\n');
            text.append(String.join("\n", lines)).append("\n\n");
        }
    }

    private static String peersRow(String name, Map<Side, List<BenchmarkResult>> sides) {
        double[] bytes = values(sides, RatioTable::allocated);
        List<BenchmarkResult> ours = sides.get(Side.OURS);
        List<BenchmarkResult> rebuilt = sides.getOrDefault(Side.REBUILT, ours);
        String cells = String.join(
                " | ",
                name,
                number(values(sides, RatioTable::fastest)[Side.OURS.ordinal()], 1),
                ratio(sides.get(Side.PROTOBUF), rebuilt),
                ratio(sides.get(Side.AVRO), rebuilt),
                ratio(sides.get(Side.FORY), ours),
                ratio(sides.get(Side.SBE), ours),
                number(bytes[Side.OURS.ordinal()], 0),
                number(bytes[Side.PROTOBUF.ordinal()], 0),
                number(bytes[Side.AVRO.ordinal()], 0),
                number(bytes[Side.FORY.ordinal()], 0),
                number(bytes[Side.SBE.ordinal()], 0));
        return "| " + cells + " |";
    }

    private static String baselineRow(String name, Map<Side, List<BenchmarkResult>> sides, Side baseline) {
        double[] time = values(sides, RatioTable::fastest);
        double[] bytes = values(sides, RatioTable::allocated);
        String cells = String.join(
                " | ",
                name,
                number(time[baseline.ordinal()], 1),
                number(time[Side.OURS.ordinal()], 1),
                ratio(sides.get(Side.OURS), sides.get(baseline)),
                number(bytes[baseline.ordinal()], 0),
                number(bytes[Side.OURS.ordinal()], 0));
        return "| " + cells + " |";
    }

    private static String row(String name, Map<Side, List<BenchmarkResult>> sides) {
        double[] time = values(sides, RatioTable::fastest);
        double[] bytes = values(sides, RatioTable::allocated);
        String cells = String.join(
                " | ",
                name,
                number(time[0], 1),
                number(time[1], 1),
                number(time[2], 1),
                ratio(sides.get(Side.KAFKA), sides.get(Side.OURS)),
                ratio(sides.get(Side.OURS), sides.get(Side.LIMIT)),
                number(bytes[0], 0),
                number(bytes[1], 0),
                number(bytes[2], 0),
                number(bytes[1] / bytes[0], 2));
        return "| " + cells + " |";
    }

    private static double[] values(Map<Side, List<BenchmarkResult>> sides, ToDoubleFunction<BenchmarkResult> value) {
        double[] values = new double[Side.values().length];
        for (Side side : Side.values()) {
            values[side.ordinal()] =
                    sides.containsKey(side) ? median(sides.get(side).stream().mapToDouble(value)) : Double.NaN;
        }
        return values;
    }

    /** Formats how much longer one side takes than the other: the median of the rounds, and their range if there are several. */
    private static String ratio(List<BenchmarkResult> side, List<BenchmarkResult> other) {
        if (side == null || other == null) {
            return "-";
        }
        double[] rounds = IntStream.range(0, Math.min(side.size(), other.size()))
                .mapToDouble(round -> ratio(times(side.get(round)), times(other.get(round))))
                .sorted()
                .toArray();
        String range = " (" + formatRatio(rounds[0]) + "-" + formatRatio(rounds[rounds.length - 1]) + ")";
        return formatRatio(median(DoubleStream.of(rounds))) + (rounds.length > 1 ? range : "");
    }

    private static double ratio(double[] times, double[] otherTimes) {
        return median(IntStream.range(0, Math.min(times.length, otherTimes.length))
                .mapToDouble(turn -> times[turn] / otherTimes[turn]));
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static double fastest(BenchmarkResult result) {
        return DoubleStream.of(times(result)).min().orElse(Double.NaN);
    }

    /** The time of each iteration. */
    private static double[] times(BenchmarkResult result) {
        return result.getIterationResults().stream()
                .mapToDouble(iteration -> iteration.getPrimaryResult().getScore())
                .toArray();
    }

    private static double allocated(BenchmarkResult result) {
        for (String name : result.getSecondaryResults().keySet()) {
            // Some releases of JMH put a dot before the name.
            if (name.endsWith(ALLOCATED)) {
                return result.getSecondaryResults().get(name).getScore();
            }
        }
        return Double.NaN;
    }

    /** Formats a ratio with three significant digits, so that the inverse of a small one is as precise. */
    static String formatRatio(double ratio) {
        return Double.isNaN(ratio) ? "-" : String.format(Locale.ROOT, "%.3g", ratio);
    }

    private static String number(double value, int digits) {
        return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%,." + digits + "f", value);
    }
}

package dev.wirecord.jmh;

import dev.wirecord.jmh.MeasuredClients.Cost;
import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.EventShape.Declaration;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the CPU time for each record, and the records per second, of a real producer and consumer, with an invoice by name,
 * in Protobuf and in JSON. The broker runs in another process. The formats alternate in each round.
 *
 * <p>System properties:
 *
 * <ul>
 *   <li>{@code rounds} (7) and {@code warmups} (3);
 *   <li>{@code count}: the records of one round at full speed (60,000);
 *   <li>{@code rate}: if set, the producer sends that many records a second in the measured rounds, each for three seconds.
 * </ul>
 */
final class ClientCost {

    private static final int PACED_SECONDS = 3;

    private static final int DEFAULT_BATCH_SIZE = 16_384;
    private static final int LARGE_BATCH_SIZE = 262_144;

    private record Config(String compression, int batchSize) {}

    private record Round(Cost producer, Cost consumer) {}

    /** One format with one config, and its results. */
    private record Side(String name, MeasuredClients<?> clients, List<Round> rounds) {}

    private ClientCost() {}

    public static void main(String[] args) {
        try (KafkaBroker broker = KafkaBroker.start()) {
            measure(
                            broker.bootstrapServers(),
                            Integer.getInteger("warmups", 3),
                            Integer.getInteger("rounds", 7),
                            Integer.getInteger("count", 60_000),
                            Integer.getInteger("rate", 0))
                    .forEach(System.out::println);
        }
    }

    /** Returns a line for each config, client and format. A rate of 0 means full speed. */
    static List<String> measure(String bootstrapServers, int warmups, int rounds, int count, int rate) {
        List<String> lines = new ArrayList<>();
        for (Config config : configs(rate)) {
            List<Side> sides = List.of(
                    side("Wirecord", EventShape.INVOICE.byName(Declaration.RECORD), config, bootstrapServers),
                    side("Protobuf", EventShape.INVOICE.protobuf(), config, bootstrapServers),
                    side("Jackson", EventShape.INVOICE.jackson(Declaration.RECORD), config, bootstrapServers));
            try {
                for (int round = -warmups; round < rounds; round++) {
                    for (int i = 0; i < sides.size(); i++) {
                        Side side = sides.get(Math.floorMod(i + round, sides.size()));
                        // A slow producer would need minutes to warm up the JIT.
                        boolean isPaced = rate > 0 && round >= 0;
                        int records = isPaced ? rate * PACED_SECONDS : count;
                        Round result = new Round(
                                side.clients().produce(records, isPaced ? rate : 0),
                                side.clients().consume(records));
                        if (round >= 0) {
                            side.rounds().add(result);
                        }
                    }
                }
            } finally {
                sides.forEach(side -> side.clients().close());
            }
            sides.forEach(side -> lines.add(line(config, "producer", side, sides.get(1), Round::producer)));
            if (rate == 0) {
                sides.forEach(side -> lines.add(line(config, "consumer", side, sides.get(1), Round::consumer)));
            }
        }
        return lines;
    }

    private static List<Config> configs(int rate) {
        // A slow producer does not fill its batches.
        return (rate == 0 ? Stream.of(DEFAULT_BATCH_SIZE, LARGE_BATCH_SIZE) : Stream.of(DEFAULT_BATCH_SIZE))
                .flatMap(size -> Stream.of(new Config("none", size), new Config("zstd", size)))
                .toList();
    }

    private static Side side(String name, Format<?> format, Config config, String bootstrapServers) {
        String topic = "cost-" + name + "-" + config.compression + "-" + config.batchSize;
        return new Side(
                name,
                new MeasuredClients<>(bootstrapServers, topic, config.compression, config.batchSize, format),
                new ArrayList<>());
    }

    private static String line(Config config, String client, Side side, Side baseline, Function<Round, Cost> cost) {
        return String.format(
                Locale.ROOT,
                "%s batch.size=%d %s %-8s %s; %s",
                config.compression,
                config.batchSize,
                client,
                side.name(),
                figure("us a record", side, baseline, round -> cost.apply(round).micros()),
                figure(
                        "thousand records/s",
                        side,
                        baseline,
                        round -> cost.apply(round).rate() / 1000));
    }

    private static String figure(String unit, Side side, Side baseline, ToDoubleFunction<Round> value) {
        double[] values = side.rounds().stream().mapToDouble(value).sorted().toArray();
        double[] ratios = IntStream.range(0, values.length)
                .mapToDouble(round -> value.applyAsDouble(side.rounds().get(round))
                        / value.applyAsDouble(baseline.rounds().get(round)))
                .sorted()
                .toArray();
        return quartiles("%.1f", values) + " " + unit + ", " + quartiles("%.2f", ratios) + " of " + baseline.name();
    }

    private static String quartiles(String format, double[] sorted) {
        int count = sorted.length;
        return String.format(
                Locale.ROOT,
                format + " (" + format + " to " + format + ")",
                sorted[count / 2],
                sorted[count / 4],
                sorted[count * 3 / 4]);
    }
}

package dev.wirecord.jmh;

import dev.wirecord.jmh.value.EventShape;
import dev.wirecord.jmh.value.EventShape.Declaration;
import dev.wirecord.jmh.value.Format;
import dev.wirecord.oracle.broker.KafkaBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Prints the CPU time for each record of a real producer and consumer, with an invoice by name, in Protobuf and in JSON. The
 * broker runs in another process. The formats alternate in each round.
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

    /** The microseconds of CPU time for each record in one round. */
    private record Round(double producer, double consumer) {}

    /** One format with one compression, and its results. */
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

    /** Returns a line for each compression, client and format. A rate of 0 means full speed. */
    static List<String> measure(String bootstrapServers, int warmups, int rounds, int count, int rate) {
        List<String> lines = new ArrayList<>();
        for (String compression : List.of("none", "zstd")) {
            List<Side> sides = List.of(
                    side("Wirecord", EventShape.INVOICE.byName(Declaration.RECORD), compression, bootstrapServers),
                    side("Protobuf", EventShape.INVOICE.protobuf(), compression, bootstrapServers),
                    side("Jackson", EventShape.INVOICE.jackson(Declaration.RECORD), compression, bootstrapServers));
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
            sides.forEach(side -> lines.add(line(compression + " producer", side, sides.get(0), Round::producer)));
            if (rate == 0) {
                sides.forEach(side -> lines.add(line(compression + " consumer", side, sides.get(0), Round::consumer)));
            }
        }
        return lines;
    }

    private static Side side(String name, Format<?> format, String compression, String bootstrapServers) {
        String topic = "cost-" + name + "-" + compression;
        return new Side(name, new MeasuredClients<>(bootstrapServers, topic, compression, format), new ArrayList<>());
    }

    private static String line(String title, Side side, Side ours, ToDoubleFunction<Round> client) {
        double[] micros = side.rounds().stream().mapToDouble(client).sorted().toArray();
        double[] ratios = IntStream.range(0, micros.length)
                .mapToDouble(round -> client.applyAsDouble(side.rounds().get(round))
                        / client.applyAsDouble(ours.rounds().get(round)))
                .sorted()
                .toArray();
        return String.format(
                Locale.ROOT,
                "%-14s %-9s %s us a record, %s times Wirecord's",
                title,
                side.name(),
                quartiles("%.1f", micros),
                quartiles("%.2f", ratios));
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

package dev.wirecord.jmh;

import com.sun.management.OperatingSystemMXBean;
import dev.wirecord.flink.WirecordTypeInfo;
import dev.wirecord.jmh.value.Article;
import dev.wirecord.jmh.value.Click;
import dev.wirecord.jmh.value.Order;
import dev.wirecord.jmh.value.Shape;
import dev.wirecord.jmh.value.Values;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.typeutils.TypeExtractor;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.sink.v2.DiscardingSink;

/**
 * Compares a Flink job that uses the codec with the same job that uses Flink's POJO serializer. The job has default settings,
 * a chain of a source, a filter and two maps, and then a {@code keyBy}, a {@code reduce} and a sink.
 */
final class FlinkJobCost {

    private static final int SLOTS = 1024;

    /** The values of a job, and what each of its maps does. */
    enum Workload {
        CLICK(Shape.CLICK, 1),
        ASCII(Shape.ASCII, 8),
        ORDER(Shape.ORDER, 4),
        /** Each map puts the lines into a new {@code ArrayList}, so the value cannot be shared. */
        ORDER_WITH_ARRAY_LIST(Shape.ORDER, 4);

        private final int relativeSize;

        @SuppressWarnings("ImmutableEnumChecker") // It is an unmodifiable list of records.
        private final List<Object> values;

        Workload(Shape shape, int relativeSize) {
            this.relativeSize = relativeSize;
            this.values = Stream.<Object>generate(new Values(shape)::next)
                    .limit(SLOTS)
                    .toList();
        }

        Object step(Object value) {
            return switch (value) {
                case Click(long id, long time, int kind, String user, String page) ->
                    new Click(id, time + 1, kind, user, page);
                case Article(long id, String title, String summary, String body) ->
                    new Article(id + 1, title, summary, body);
                case Order(long id, String customer, long time, List<Order.Line> lines) ->
                    new Order(id, customer, time + 1, this == ORDER ? List.copyOf(lines) : new ArrayList<>(lines));
                default -> throw new IllegalArgumentException("unknown value " + value);
            };
        }

        static long id(Object value) {
            return switch (value) {
                case Click click -> click.id();
                case Article article -> article.id();
                case Order order -> order.id();
                default -> throw new IllegalArgumentException("unknown value " + value);
            };
        }
    }

    private record Cost(double wallNanos, double cpuNanos) {}

    private FlinkJobCost() {}

    public static void main(String[] args) throws Exception {
        measure(2, 5, 2_000_000).forEach(System.out::println);
    }

    /** Returns a line for each workload, with the medians of the ratios within each round. */
    @SuppressWarnings("try") // MiniCluster.close declares Exception.
    static List<String> measure(int warmUps, int rounds, int count) throws Exception {
        Configuration config = Configuration.fromMap(Map.of(
                "jobmanager.bind-host", "127.0.0.1",
                "taskmanager.bind-host", "127.0.0.1",
                "rest.bind-address", "127.0.0.1"));
        List<String> lines = new ArrayList<>();
        try (MiniCluster cluster = new MiniCluster(new MiniClusterConfiguration.Builder()
                .setConfiguration(config)
                .withRandomPorts()
                .build())) {
            cluster.start();
            for (Workload workload : Workload.values()) {
                double[] wall = new double[warmUps + rounds];
                double[] cpu = new double[warmUps + rounds];
                for (int round = 0; round < wall.length; round++) {
                    Cost pojo = run(cluster, workload, count, /* usesCodec= */ false);
                    Cost codec = run(cluster, workload, count, /* usesCodec= */ true);
                    wall[round] = pojo.wallNanos() / codec.wallNanos();
                    cpu[round] = pojo.cpuNanos() / codec.cpuNanos();
                }
                lines.add(workload + ": throughput " + summary(wall, warmUps) + ", per CPU time "
                        + summary(cpu, warmUps));
            }
        }
        return lines;
    }

    private static String summary(double[] ratios, int warmUps) {
        double[] sorted = Arrays.stream(ratios).skip(warmUps).sorted().toArray();
        return String.format(
                Locale.ROOT, "%.2f (%.2f to %.2f)", sorted[sorted.length / 2], sorted[0], sorted[sorted.length - 1]);
    }

    @SuppressWarnings("unchecked") // All values of a workload have the same class.
    private static Cost run(MiniCluster cluster, Workload workload, int count, boolean usesCodec) throws Exception {
        Class<Object> record = (Class<Object>) workload.values.getFirst().getClass();
        TypeInformation<Object> type = usesCodec ? WirecordTypeInfo.of(record) : TypeExtractor.getForClass(record);
        // Without generic types, the baseline cannot fall back to Kryo.
        var env = new StreamExecutionEnvironment(
                Configuration.fromMap(Map.of("parallelism.default", "1", "pipeline.generic-types", "false")));
        env.fromSequence(1, count / workload.relativeSize)
                .map(index -> workload.step(workload.values.get((int) (index % SLOTS))), type)
                .filter(value -> Workload.id(value) % 100 != 0)
                .map(workload::step, type)
                .map(workload::step, type)
                .keyBy(Workload::id, Types.LONG)
                .reduce((_, next) -> next)
                .sinkTo(new DiscardingSink<>());
        var graph = env.getStreamGraph().getJobGraph();
        var process = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long cpu = process.getProcessCpuTime();
        long start = System.nanoTime();
        cluster.executeJobBlocking(graph);
        return new Cost((double) (System.nanoTime() - start), (double) (process.getProcessCpuTime() - cpu));
    }
}

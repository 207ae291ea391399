package dev.wirecord.net.load;

import dev.wirecord.oracle.broker.KafkaBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Runs the same clients against a broker, and against it behind proxies, in turn. For each side it prints the median rate, the
 * median and quartiles of its ratio to the baseline in the same round, and the proxy's CPU time without the JIT's threads.
 *
 * <p>The arguments are the commands of other proxies, separated by {@code --}. In a command, {@code %1$d} is the proxy's port
 * and {@code %2$d} the broker's. It may start with {@code --name=NAME}, and with {@code --adds-prefix} if the proxy adds the
 * topic prefix itself. With {@code --own-log} it is a server with a log of its own, which is filled like the broker's.
 *
 * <p>System properties:
 *
 * <ul>
 *   <li>{@code rounds} (11) and {@code warmups} (1);
 *   <li>{@code partitions} of each topic (1), and the {@code prefix} of its name on the broker (none);
 *   <li>{@code work}: comma-separated constants of {@link Work} (all);
 *   <li>{@code count}: the records or requests in one round (by default, each work has its own number);
 *   <li>{@code baseline}: the name of the side that ratios refer to ({@code direct});
 *   <li>{@code othersOnly}: leaves out the byte copy, and {@code KafkaProxy} with and without a record filter (false).
 * </ul>
 */
final class ProxyLoad {

    private static final int ROUNDS = Integer.getInteger("rounds", 11);
    private static final int WARMUPS = Integer.getInteger("warmups", 1);
    private static final String PREFIX = System.getProperty("prefix", "");
    private static final String BASELINE = System.getProperty("baseline", "direct");

    private final List<Target> targets = new ArrayList<>();

    private ProxyLoad() {}

    public static void main(String[] others) throws Exception {
        new Random(1).nextBytes(Work.VALUE);
        int copy = freePort();
        int copied = freePort();
        Map<String, String> settings = Map.of(
                "listeners", "COPY://127.0.0.1:" + copied,
                "advertised.listeners", "COPY://127.0.0.1:" + copy,
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,COPY:PLAINTEXT");
        ProxyLoad load = new ProxyLoad();
        try (KafkaBroker broker = KafkaBroker.start(settings)) {
            Target direct = new Target("direct", broker.port(), PREFIX, null);
            prepare(direct);
            load.targets.add(direct);
            if (!Boolean.getBoolean("othersOnly")) {
                load.targets.add(Target.start("byte copy", java(ByteCopy.class), copy, copied, PREFIX));
                load.targets.add(Target.start("proxy", java(ProxyAlone.class), freePort(), broker.port(), PREFIX));
                List<String> filtering = new ArrayList<>(java(ProxyAlone.class));
                filtering.add("records");
                load.targets.add(Target.start("record filter", filtering, freePort(), broker.port(), PREFIX));
            }
            load.startOthers(List.of(others), broker.port());
            for (Work work : selectedWork()) {
                load.measure(work);
            }
        } finally {
            load.targets.forEach(Target::close);
        }
    }

    private static List<Work> selectedWork() {
        String names = System.getProperty("work");
        return names == null
                ? List.of(Work.values())
                : Arrays.stream(names.split(",")).map(Work::valueOf).toList();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static List<String> java(Class<?> program) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(
                java, "-Xmx512m", "-cp", System.getProperty("java.class.path"), program.getName(), "%1$d", "%2$d");
    }

    private void startOthers(List<String> words, int broker) throws Exception {
        if (words.isEmpty()) {
            return;
        }
        int end = words.contains("--") ? words.indexOf("--") : words.size();
        String name = "other";
        String prefix = PREFIX;
        boolean hasOwnLog = false;
        int start = 0;
        for (; words.get(start).startsWith("--"); start++) {
            String option = words.get(start);
            if (option.startsWith("--name=")) {
                name = option.substring("--name=".length());
            } else if (option.equals("--adds-prefix")) {
                prefix = "";
            } else if (option.equals("--own-log")) {
                hasOwnLog = true;
            } else {
                throw new IllegalArgumentException(
                        "option must be --name=NAME, --adds-prefix or --own-log, but was " + option);
            }
        }
        Target target = Target.start(name, words.subList(start, end), freePort(), broker, prefix);
        targets.add(target);
        if (hasOwnLog) {
            Work.produce(target, Work.READ, Work.CONSUME.count(), Map.of());
        }
        startOthers(words.subList(Math.min(end + 1, words.size()), words.size()), broker);
    }

    private static void prepare(Target broker) throws Exception {
        try (Admin admin = Admin.create(Work.settings(broker, Map.of()))) {
            Map<String, String> small =
                    Map.of("segment.bytes", "67108864", "retention.bytes", "67108864", "file.delete.delay.ms", "500");
            admin.createTopics(List.of(
                            new NewTopic(PREFIX + Work.WRITTEN, Work.PARTITIONS, (short) 1).configs(small),
                            new NewTopic(PREFIX + Work.READ, Work.PARTITIONS, (short) 1)))
                    .all()
                    .get();
            // Waits for all leaders: an idempotent producer can get stuck if its first batch arrives before the
            // partition exists.
            Map<TopicPartition, OffsetSpec> partitions = new HashMap<>();
            for (int partition = 0; partition < Work.PARTITIONS; partition++) {
                partitions.put(new TopicPartition(PREFIX + Work.WRITTEN, partition), OffsetSpec.latest());
                partitions.put(new TopicPartition(PREFIX + Work.READ, partition), OffsetSpec.latest());
            }
            admin.listOffsets(partitions).all().get();
        }
        Work.produce(broker, Work.READ, Work.CONSUME.count(), Map.of());
    }

    private void measure(Work work) throws IOException {
        int baseline = targets.stream().map(Target::name).toList().indexOf(BASELINE);
        if (baseline < 0) {
            throw new IllegalArgumentException("baseline must be the name of a side, but was " + BASELINE);
        }
        double[][] rates = new double[targets.size()][ROUNDS];
        double[] cpuSeconds = new double[targets.size()];
        for (int round = -WARMUPS; round < ROUNDS; round++) {
            for (int i = 0; i < targets.size(); i++) {
                int side = Math.floorMod(i + round, targets.size());
                Target target = targets.get(side);
                double cpuBefore = target.cpuSeconds();
                double rate = work.perSecond(target);
                if (round >= 0) {
                    rates[side][round] = rate;
                    cpuSeconds[side] += target.cpuSeconds() - cpuBefore;
                }
            }
        }
        for (int side = 0; side < targets.size(); side++) {
            print(work, targets.get(side), rates[side], rates[baseline], cpuSeconds[side]);
        }
    }

    private static void print(Work work, Target target, double[] rates, double[] baseline, double cpuSeconds) {
        double[] ratios = new double[ROUNDS];
        Arrays.setAll(ratios, round -> rates[round] / baseline[round]);
        Arrays.sort(ratios);
        System.out.printf(
                Locale.ROOT,
                "%-28s %-13s %8.0f/s  %5.2f (%.2f to %.2f) of %s%s%n",
                work.title(),
                target.name(),
                Arrays.stream(rates).sorted().toArray()[ROUNDS / 2],
                ratios[ROUNDS / 2],
                ratios[ROUNDS / 4],
                ratios[ROUNDS * 3 / 4],
                BASELINE,
                target.process() == null
                        ? ""
                        : String.format(
                                Locale.ROOT, "  %6.2f CPU s per million", cpuSeconds * 1e6 / ROUNDS / work.count()));
    }
}

package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.net.MockBroker;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records real consumers, and checks the summary against what they did. */
@Tag("slow")
class SummaryOfClientsTest {

    private static final int PUSH_ACK = 24;

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void joinsAndLeavesAreTheTriggers(String protocol, @TempDir Path directory) throws Exception {
        String recording = directory.resolve("traffic.wirecord").toString();
        try (MockBroker kafka = MockBroker.builder().partitions(2).start();
                RunningCommand proxy = RunningCommand.start(
                        "proxy", kafka.address(), "-p", "0", "--record", recording, "--topic", "orders")) {
            kafka.topic("orders").add(0, "17", "two apples");
            String address = proxy.await("start at (\\S+)");
            try (KafkaConsumer<String, String> first = consumer(address, "first", protocol)) {
                pollUntilEachHas(2, List.of(first));
                try (KafkaConsumer<String, String> second = consumer(address, "second", protocol)) {
                    pollUntilEachHas(1, List.of(first, second));
                }
                pollUntilEachHas(2, List.of(first));
            }
            proxy.await("(Fetch v\\d+ .* topic=orders)");
            proxy.lines(1).forEach(line -> assertTrue(line.contains("topic=orders"), line));
        }

        JsonNode summary =
                Run.of("explain", "--summary", "--json", recording).expect(0).json();

        assertEquals(List.of("billing " + protocol), rows(summary.get("groups"), "group", "type"));
        assertEquals(
                List.of("MEMBER_JOINED first", "MEMBER_JOINED second", "MEMBER_LEFT second", "MEMBER_LEFT first"),
                rows(summary.at("/groups/0/rebalances"), "cause", "clientId"));
        String software = " apache-kafka-java " + AppInfoParser.getVersion();
        assertEquals(
                List.of("first" + software, "second" + software),
                rows(summary.get("clients"), "clientId", "softwareName", "softwareVersion"));
        assertTrue(rows(summary.get("latencies"), "category", "api").contains("LONG_POLL Fetch"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void noLostPacketBlamesTheHealthyConsumer(String protocol) {
        Queue<Exchange> traffic = new ConcurrentLinkedQueue<>();
        List<Exchange> exchanges;
        try (MockBroker kafka = MockBroker.builder().partitions(2).start()) {
            kafka.topic("orders").add(0, "17", "two apples");
            kafka.exchanges().listen(traffic::add);
            try (KafkaConsumer<String, String> healthy = consumer(kafka.address(), "healthy", protocol)) {
                pollUntilEachHas(2, List.of(healthy));
                try (KafkaConsumer<String, String> second = consumer(kafka.address(), "second", protocol)) {
                    pollUntilEachHas(1, List.of(healthy, second));
                }
                pollUntilEachHas(2, List.of(healthy));
                exchanges = List.copyOf(traffic);
            }
        }
        byte[] capture = membershipTraffic(exchanges);
        List<String> triggers = SinglePacketLoss.triggers(capture);

        assertEquals(
                List.of("MEMBER_JOINED healthy", "MEMBER_JOINED second", "MEMBER_LEFT second"),
                triggers.stream().map(each -> each.split(" ", 2)[1]).toList());
        SinglePacketLoss.assertNoFalseTrigger(capture, triggers);
    }

    /** Returns a capture of the group's exchanges, slowed down so that the order of their frames survives in milliseconds. */
    private static byte[] membershipTraffic(List<Exchange> exchanges) {
        record Frame(Instant time, String client, boolean isRequest, ByteBuffer bytes) {}
        Set<Integer> apis = Set.of(
                ApiKeys.JOIN_GROUP,
                ApiKeys.SYNC_GROUP,
                ApiKeys.HEARTBEAT,
                ApiKeys.LEAVE_GROUP,
                ApiKeys.CONSUMER_GROUP_HEARTBEAT);
        List<Frame> frames = new ArrayList<>();
        for (Exchange each : exchanges) {
            if (apis.contains(each.id().apiKey())) {
                Instant end = each.time().plus(each.latency().orElse(Duration.ZERO));
                frames.add(new Frame(each.time(), each.client(), true, each.frame()));
                each.answer().ifPresent(response -> frames.add(new Frame(end, each.client(), false, response)));
            }
        }
        frames.sort(Comparator.comparing(Frame::time));
        TestCapture capture = new TestCapture();
        Map<String, TestCapture.Connection> connections = new HashMap<>();
        for (Frame frame : frames) {
            byte[] bytes = new byte[frame.bytes().remaining()];
            frame.bytes().duplicate().get(bytes);
            long millis = Duration.between(frames.get(0).time(), frame.time()).toNanos() / 100_000;
            connections
                    .computeIfAbsent(frame.client(), client -> capture.connect(client, 2))
                    .send(millis, frame.isRequest(), PUSH_ACK, bytes);
        }
        return capture.bytes();
    }

    private static KafkaConsumer<String, String> consumer(String address, String clientId, String protocol) {
        Map<String, Object> configs = new HashMap<>(Map.of(
                "bootstrap.servers",
                address,
                "client.id",
                clientId,
                "group.id",
                "billing",
                "group.protocol",
                protocol,
                "fetch.max.wait.ms",
                50));
        if (protocol.equals("classic")) {
            configs.put("heartbeat.interval.ms", 100);
        }
        KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    /** Polls until each consumer has its partitions and has completed a fetch for them. */
    private static void pollUntilEachHas(int partitions, List<KafkaConsumer<String, String>> consumers) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!consumers.stream().allMatch(each -> each.assignment().size() == partitions && hasFetched(each))) {
            assertTrue(System.nanoTime() < deadline, "timed out waiting for the assignment");
            consumers.forEach(each -> each.poll(Duration.ofMillis(20)));
        }
    }

    private static boolean hasFetched(KafkaConsumer<String, String> consumer) {
        return consumer.metrics().entrySet().stream()
                .anyMatch(metric -> metric.getKey().name().equals("fetch-total")
                        && (double) metric.getValue().metricValue() > 1);
    }
}

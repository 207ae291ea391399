package dev.wirecord.explorer.command;

import static dev.wirecord.explorer.command.TestCapture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.wirecord.net.MockBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records real consumers through {@code wirecord proxy}, and checks the summary against what they did. */
@Tag("slow")
class SummaryOfClientsTest {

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

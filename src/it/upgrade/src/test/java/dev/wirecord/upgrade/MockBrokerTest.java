package dev.wirecord.upgrade;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.MockBroker;
import dev.wirecord.net.internal.release.ReleaseCap;
import dev.wirecord.net.internal.release.Releases;
import dev.wirecord.net.mock.config.ClientMetrics;
import dev.wirecord.net.mock.config.ConfigDefinitions;
import dev.wirecord.net.mock.group.coordinator.GroupConfigDefinitions;
import dev.wirecord.net.mock.topic.TopicConfigDefinitions;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.junit.jupiter.api.Test;

class MockBrokerTest {

    private static final String HANDLERS = Sources.NET + "mock";

    @Test
    void everyBrokerApiIsHandledOrReviewed() {
        Set<Integer> offered = offer().keySet();

        ReviewedList.named("mock-unsupported-apis")
                .assertEqualTo(
                        Catalog.INSTANCE.requests().stream()
                                .filter(request -> request.schema().listeners().contains("broker"))
                                .filter(request -> !offered.contains(request.apiKey()))
                                .map(Catalog::apiName)
                                .collect(Collectors.toSet()),
                        HANDLERS,
                        "add handlers for these APIs");
    }

    /** With release(..), the mock offers a new version whether or not its handler knows what has changed. */
    @Test
    void everyVersionAfterTheBaselineIsReviewed() {
        Set<String> newer = new TreeSet<>();
        offer().forEach((apiKey, highest) -> {
            Versions stable = ReleaseCap.DEFAULT.stable(apiKey);
            int baseline = stable.isNone() ? -1 : stable.highest();
            String api = Catalog.apiName(Catalog.INSTANCE.registry().request(apiKey));
            IntStream.rangeClosed(baseline + 1, highest).forEach(version -> newer.add(api + " v" + version));
        });

        ReviewedList.named("mock-versions")
                .assertEqualTo(newer, HANDLERS, "check that the handlers respond correctly in these new versions");
    }

    /** Returns the highest offered version by API key. */
    private static Map<Integer, Integer> offer() {
        List<String> releases = Releases.names();
        try (MockBroker kafka = MockBroker.builder()
                        .release(releases.get(releases.size() - 1))
                        .start();
                KafkaConnection connection = KafkaConnection.open(kafka.address())) {
            return connection.versions().stream()
                    .collect(Collectors.toMap(ApiVersionRange::apiKey, ApiVersionRange::highest));
        }
    }

    @Test
    void topicConfigsAreKafkas() {
        assertConfigs(
                "topic",
                "topic/TopicConfigDefinitions.java",
                TopicConfigDefinitions.ALL,
                NewestKafka.configs("storage.internals.log.LogConfig", "CONFIG"));
    }

    @Test
    void groupConfigsAreKafkas() {
        assertConfigs(
                "group",
                "group/coordinator/GroupConfigDefinitions.java",
                GroupConfigDefinitions.ALL,
                NewestKafka.configs("coordinator.group.GroupConfig", "CONFIG_DEF"));
    }

    @Test
    void clientMetricsConfigsAreKafkas() {
        assertConfigs(
                "client-metrics",
                "config/ClientMetrics.java",
                (ConfigDefinitions) Internals.field(ClientMetrics.class, "DEFINITIONS"),
                NewestKafka.configs("server.metrics.ClientMetricsConfigs", "CONFIG"));
    }

    private static void assertConfigs(String type, String file, ConfigDefinitions mock, Map<String, ConfigKey> kafka) {
        Map<String, String> defaults = new TreeMap<>();
        mock.all().forEach(config -> defaults.put(config.name(), String.valueOf(config.defaultValue())));
        Set<String> differences = new TreeSet<>();
        for (ConfigKey config : kafka.values()) {
            String expected = config.hasDefault() ? ConfigDef.convertToString(config.defaultValue, config.type) : null;
            String actual = defaults.remove(config.name);
            if (actual == null ? !config.internalConfig : !actual.equals(String.valueOf(expected))) {
                differences.add(config.name + "=" + expected);
            }
        }
        defaults.keySet().forEach(name -> differences.add(name + "=(removed)"));

        ReviewedList.named("mock-" + type + "-configs")
                .assertEqualTo(
                        differences, HANDLERS + "/" + file, "add these configs, but keep the defaults of Kafka 4.4");
    }
}

package dev.wirecord.net;

import static dev.wirecord.net.BothClusters.outcome;

import dev.wirecord.kafka.AlterConfigsRequest;
import dev.wirecord.kafka.AlterConfigsRequestBuilder;
import dev.wirecord.kafka.AlterConfigsRequest_AlterConfigsResourceBuilder;
import dev.wirecord.kafka.AlterConfigsRequest_AlterableConfigBuilder;
import dev.wirecord.net.clients.Await;
import dev.wirecord.net.clients.NewerConfigs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Options of topics, groups and brokers are the same in the mock as in a broker of Kafka 4.4.0, and are changed in the same way. */
@Tag("slow")
class OptionsAgreeTest {

    @RegisterExtension
    private static final BothClusters clusters = BothClusters.dedicated();

    @Test
    void optionsAreDescribedAndChanged() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "options");
        ConfigResource missing = new ConfigResource(ConfigResource.Type.TOPIC, "missing");
        clusters.ask((admin, seen) -> {
            NewTopic options = new NewTopic("options", 1, (short) 1).configs(Map.of("retention.ms", "1000"));
            seen.add(outcome(admin.createTopics(List.of(options)).all()));
            seen.addAll(describe(admin, topic));
            for (List<AlterConfigOp> changes : List.of(
                    List.of(
                            change("retention.ms", "5", OpType.SET),
                            change("cleanup.policy", "compact", OpType.APPEND)),
                    List.of(change("retention.ms", "", OpType.DELETE)),
                    List.of(change("cleanup.policy", "delete", OpType.SUBTRACT)),
                    List.of(change("retention.ms", "1", OpType.APPEND)),
                    List.of(change("nope", "1", OpType.SET)),
                    List.of(change("cleanup.policy", "burn", OpType.SET)),
                    List.of(change("flush.ms", "1", OpType.SET), change("flush.ms", "2", OpType.SET)))) {
                seen.add(outcome(
                        admin.incrementalAlterConfigs(Map.of(topic, changes)).all()));
            }
            seen.add(outcome(admin.incrementalAlterConfigs(
                            Map.of(missing, List.of(change("flush.ms", "1", OpType.SET))))
                    .all()));
            seen.add(outcome(admin.describeConfigs(Set.of(missing)).all()));
            seen.addAll(describe(admin, topic));
        });
    }

    private static AlterConfigOp change(String name, String value, OpType type) {
        return new AlterConfigOp(new ConfigEntry(name, value), type);
    }

    /** All options of something with all that is known of them. */
    private static List<String> describe(Admin admin, ConfigResource resource) throws Exception {
        return entries(admin, resource, new DescribeConfigsOptions().includeSynonyms(true)).stream()
                .map(ConfigEntry::toString)
                .toList();
    }

    private static List<ConfigEntry> entries(Admin admin, ConfigResource resource, DescribeConfigsOptions options)
            throws Exception {
        Await.changes(admin);
        return admin.describeConfigs(Set.of(resource), options).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> !NewerConfigs.contains(entry.name()))
                // With eligible leader replicas, Kafka 4.4 sets it for the cluster, so that topics have it from there.
                .filter(entry -> resource.type() == ConfigResource.Type.BROKER
                        || !entry.name().equals("min.insync.replicas"))
                .sorted(Comparator.comparing(ConfigEntry::name))
                .toList();
    }

    @Test
    void optionsOfGroupsAreDescribedAndChanged() throws Exception {
        ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "optional");
        ConfigResource nameless = new ConfigResource(ConfigResource.Type.GROUP, "");
        clusters.ask((admin, seen) -> {
            seen.addAll(describe(admin, group));
            for (AlterConfigOp change : List.of(
                    change("share.auto.offset.reset", "earliest", OpType.SET),
                    change("share.auto.offset.reset", "by_duration:P1D", OpType.SET),
                    change("share.auto.offset.reset", "by_duration:-P1D", OpType.SET),
                    change("share.auto.offset.reset", "none", OpType.SET),
                    change("share.isolation.level", "read_committed", OpType.SET),
                    change("share.isolation.level", "serializable", OpType.SET),
                    change("consumer.session.timeout.ms", "50000", OpType.SET),
                    change("consumer.session.timeout.ms", "1000", OpType.SET),
                    change("consumer.heartbeat.interval.ms", "soon", OpType.SET),
                    change("share.delivery.count.limit", "11", OpType.SET),
                    change("share.record.lock.duration.ms", "14999", OpType.SET),
                    change("share.record.lock.duration.ms", "15000", OpType.SET),
                    change("streams.rack.aware.assignment.tags", "a,b", OpType.APPEND),
                    change("streams.rack.aware.assignment.tags", "a,a", OpType.SET),
                    change("share.delivery.count.limit", "1", OpType.APPEND),
                    change("share.session.timeout.ms", "", OpType.DELETE),
                    change("nope", "1", OpType.SET),
                    change("nope", "", OpType.DELETE))) {
                seen.add(change.configEntry().value() + " "
                        + outcome(admin.incrementalAlterConfigs(Map.of(group, List.of(change)))
                                .all()));
            }
            seen.addAll(describe(admin, group));
            seen.add(outcome(admin.describeConfigs(Set.of(nameless)).all()));
            seen.add(outcome(admin.incrementalAlterConfigs(
                            Map.of(nameless, List.of(change("share.isolation.level", "read_committed", OpType.SET))))
                    .all()));
            for (ConfigResource.Type type : List.of(
                    ConfigResource.Type.GROUP,
                    ConfigResource.Type.BROKER,
                    ConfigResource.Type.BROKER_LOGGER,
                    ConfigResource.Type.CLIENT_METRICS)) {
                seen.add(outcome(admin.listConfigResources(Set.of(type), new ListConfigResourcesOptions())
                        .all()));
            }
        });
        clusters.see(servers -> {
            AlterConfigsRequest replaces = new AlterConfigsRequestBuilder()
                    .resources(List.of(new AlterConfigsRequest_AlterConfigsResourceBuilder()
                            .resourceType(ConfigResource.Type.GROUP.id())
                            .resourceName("optional")
                            .configs(List.of(new AlterConfigsRequest_AlterableConfigBuilder()
                                    .name("share.isolation.level")
                                    .value("read_uncommitted")
                                    .build()))
                            .build()))
                    .build();
            List<Object> seen = new ArrayList<>();
            seen.add(VersionedCalls.plain(new VersionedCalls(servers).ask(2, replaces)));
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
                seen.addAll(describe(admin, group));
            }
            return seen;
        });
    }

    /** Options whose values differ. */
    private static final Set<String> OTHER_VALUES = Set.of(
            // Each is at its own place.
            "advertised.listeners",
            "listeners",
            "log.dirs",
            // The mock has no streams groups, does not compact topics, and knows no Kerberos.
            "group.coordinator.rebalance.protocols",
            "log.cleaner.enable",
            "sasl.enabled.mechanisms",
            // The mock moves leaders only on request.
            "auto.leader.rebalance.enable",
            // The tests' broker is started with less than others.
            "offsets.topic.num.partitions",
            "share.coordinator.state.topic.num.partitions",
            "transaction.state.log.num.partitions",
            "log.cleaner.dedupe.buffer.size",
            "num.io.threads",
            "num.network.threads");

    @Test
    void brokersAreDescribedAndTuned() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
        Set<String> names = new HashSet<>();
        try (MockBroker mock = MockBroker.start();
                Admin admin = Admin.create(Map.of("bootstrap.servers", mock.address()))) {
            admin.describeConfigs(Set.of(broker)).all().get().values().stream()
                    .flatMap(config -> config.entries().stream())
                    .forEach(entry -> names.add(entry.name()));
        }
        clusters.ask((admin, seen) -> {
            for (AlterConfigOp change : List.of(
                    change("background.threads", "11", OpType.SET),
                    change("background.threads", "many", OpType.SET),
                    change("leader.replication.throttled.rate", "1000", OpType.SET),
                    change("node.id", "7", OpType.SET))) {
                seen.add(outcome(admin.incrementalAlterConfigs(Map.of(broker, List.of(change)))
                        .all()));
                seen.add(outcome(admin.incrementalAlterConfigs(Map.of(all, List.of(change)))
                        .all()));
            }
            entries(admin, broker, new DescribeConfigsOptions()).stream()
                    .filter(entry -> names.contains(entry.name()))
                    .forEach(entry -> seen.add(entry.name() + " " + entry.type() + " "
                            + (OTHER_VALUES.contains(entry.name()) ? "" : entry.value())));
        });
    }

    @Test
    void topicsHaveWhatIsSetForAllBrokers() throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "inherits");
        ConfigResource all = new ConfigResource(ConfigResource.Type.BROKER, "");
        clusters.ask((admin, seen) -> {
            seen.add(outcome(admin.createTopics(
                            List.of(new NewTopic("inherits", 1, (short) 1).configs(Map.of("segment.ms", "70000"))))
                    .all()));
            for (List<AlterConfigOp> changes : List.of(
                    List.of(
                            change("log.retention.ms", "60000", OpType.SET),
                            change("log.roll.ms", "60000", OpType.SET),
                            change("message.max.bytes", "2000", OpType.SET)),
                    List.of(change("log.cleanup.policy", "burn", OpType.SET)),
                    List.of(
                            change("log.retention.ms", "", OpType.DELETE),
                            change("log.roll.ms", "", OpType.DELETE),
                            change("message.max.bytes", "", OpType.DELETE)))) {
                seen.add(outcome(
                        admin.incrementalAlterConfigs(Map.of(all, changes)).all()));
                for (ConfigEntry entry : entries(admin, topic, new DescribeConfigsOptions())) {
                    seen.add(entry.name() + " " + entry.value() + " " + entry.source());
                }
            }
        });
    }
}

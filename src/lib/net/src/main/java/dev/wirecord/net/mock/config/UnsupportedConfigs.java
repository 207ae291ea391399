package dev.wirecord.net.mock.config;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The static configs and values that the mock would not honor, with the reason and the alternative. */
final class UnsupportedConfigs {

    /** The reason for rejecting all configs whose name matches a regular expression. */
    private record Reason(String names, String text) {}

    /** The values of one config that the mock satisfies. */
    private record Restriction(String name, String expected, Predicate<String> allows, String reason) {}

    private static final List<Reason> REASONS = List.of(
            new Reason(
                    "listeners|port|host\\.name",
                    "it chooses its own ports; connect to MockBroker.address(), or set address(..) or --port"),
            new Reason("advertised\\..*", "use advertisedHost(..) or --advertised-host"),
            new Reason("ssl\\.client\\.auth", "use requireClientCertificates() or --truststore"),
            new Reason("(listener\\.name\\..*\\.)?ssl\\..*", "use tls(..) or --keystore"),
            new Reason("(listener\\.name\\..*\\.)?sasl\\..*", "use sasl(..) or --sasl-users"),
            new Reason(
                    "listener\\.security\\.protocol\\.map|inter\\.broker\\.listener\\.name"
                            + "|security\\.inter\\.broker\\.protocol|controller\\.(listener|quorum)\\..*",
                    "each broker has one listener, for clients; remove the config, and use tls(..) or sasl(..) for security"),
            new Reason("(metadata\\.)?log\\.dirs?", "it stores records in memory; remove the config"),
            new Reason("zookeeper\\..*", "it needs no ZooKeeper; remove the config"),
            new Reason("broker\\.rack|replica\\.selector\\.class", "its brokers have no racks; remove the config"),
            new Reason(
                    "super\\.users|allow\\.everyone\\.if\\.no\\.acl\\.found",
                    "it does not enforce ACLs; remove the config"),
            new Reason(
                    "max\\.connections.*",
                    "use maxConnections(..) or --max-connections, which limit the whole cluster"),
            new Reason(
                    "inter\\.broker\\.protocol\\.version|log\\.message\\.format\\.version",
                    "use release(..) or --release for the API versions of an earlier release"),
            new Reason(
                    "unstable\\..*", "it has only stable APIs and features, including share groups; remove the config"),
            new Reason(
                    "group\\.share\\.enable|group\\.coordinator\\.new\\.enable",
                    "consumer groups and share groups are always enabled; remove the config"),
            new Reason(
                    "group\\.streams\\..*", "it has no streams groups; use Kafka Streams with group.protocol=classic"),
            new Reason(
                    "leader\\.imbalance\\..*",
                    "it moves leaders only on request; use MockTopic.moveLeader or ElectLeaders"),
            new Reason("confluent\\..*|(kafka\\.)?metrics?\\.reporters", "it loads no plugins; remove the config"));

    private static final List<Restriction> RESTRICTIONS = List.of(
            only(
                    "authorizer.class.name",
                    "",
                    "does not enforce ACLs; use storeAcls(..) or --store-acls for the ACL APIs, and inject authorization errors with rules"),
            only(
                    "auto.leader.rebalance.enable",
                    "false",
                    "moves leaders only on request; use MockTopic.moveLeader or ElectLeaders"),
            atLeast("broker.id", 0, "does not generate broker ids; remove the config"),
            only("delete.topic.enable", "true", "always deletes topics; inject TOPIC_DELETION_DISABLED with a rule"),
            only("fetch.max.bytes", "57671680", "has a fixed limit; set fetch.max.bytes on the consumer"),
            only(
                    "group.consumer.assignors",
                    "uniform,range",
                    "has these assignors; choose one with group.remote.assignor on the consumer"),
            new Restriction(
                    "group.coordinator.rebalance.protocols",
                    "classic,consumer or classic,consumer,share",
                    value -> elements(value).containsAll(Set.of("classic", "consumer"))
                            && !elements(value).contains("streams"),
                    "always has these protocols, and no streams groups; choose one with group.protocol on the client"),
            only("group.share.assignors", "simple", "has no other assignor; remove the config"),
            only("log.cleaner.enable", "false", "does not compact topics; remove the config"),
            atLeast(
                    "log.retention.check.interval.ms",
                    300_000,
                    "applies retention only in MockBroker.advance; call that instead"),
            only(
                    "offset.metadata.max.bytes",
                    "4096",
                    "has a fixed limit; inject OFFSET_METADATA_TOO_LARGE with a rule"),
            atLeast("offsets.retention.minutes", 10_080, "does not expire offsets; delete them with the admin client"),
            new Restriction(
                    "process.roles",
                    "broker,controller",
                    value -> elements(value).size() == 2,
                    "has no separate controllers; remove the config"),
            atLeast(
                    "producer.id.expiration.ms",
                    86_400_000,
                    "does not expire producer ids; inject UNKNOWN_PRODUCER_ID with a rule"),
            only(
                    "transaction.partition.verification.enable",
                    "true",
                    "always verifies transactional writes; remove the config"),
            atLeast(
                    "transactional.id.expiration.ms",
                    604_800_000,
                    "does not expire transactional ids; inject INVALID_PRODUCER_ID_MAPPING with a rule"));

    private UnsupportedConfigs() {}

    private static Restriction only(String name, String value, String reason) {
        return new Restriction(
                name,
                value.isEmpty() ? "empty" : value,
                actual -> ConfigDefinition.elements(actual).equals(ConfigDefinition.elements(value)),
                reason);
    }

    private static Restriction atLeast(String name, long min, String reason) {
        return new Restriction(name, "at least " + min, value -> Long.parseLong(value) >= min, reason);
    }

    private static Set<String> elements(String list) {
        return new HashSet<>(ConfigDefinition.elements(list));
    }

    /** Returns why the mock rejects a config with any value; empty if there is no specific reason. */
    static Optional<String> reason(String name) {
        return REASONS.stream()
                .filter(reason -> name.matches(reason.names()))
                .map(Reason::text)
                .findFirst();
    }

    /**
     * Checks a value that is valid for Kafka.
     *
     * @throws IllegalArgumentException if the mock would not honor it
     */
    static void requireHonored(String name, String value) {
        for (Restriction restriction : RESTRICTIONS) {
            if (restriction.name().equals(name) && !restriction.allows().test(value)) {
                throw new IllegalArgumentException(name + " must be " + restriction.expected() + ", but was \"" + value
                        + "\": the mock " + restriction.reason());
            }
        }
    }
}

package dev.wirecord.net.mock.config;

import static dev.wirecord.net.mock.config.ConfigDefinition.number;
import static dev.wirecord.net.mock.config.ConfigDefinition.words;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The broker configs that apply to the mock. Kafka has hundreds more, for hosts, disks and replication. */
final class BrokerConfigDefinitions {

    /** Tuning configs, which have no effect on clients of the mock. */
    private static final List<ConfigDefinition> TUNING = List.of(
            number("background.threads", null, ConfigType.INT, "10", 1),
            number("num.io.threads", null, ConfigType.INT, "8", 1),
            number("num.network.threads", null, ConfigType.INT, "3", 1),
            number("num.recovery.threads.per.data.dir", null, ConfigType.INT, "2", 1),
            number("num.replica.fetchers", null, ConfigType.INT, "1", 1),
            number("log.cleaner.backoff.ms", null, ConfigType.LONG, "15000", 0),
            number("log.cleaner.dedupe.buffer.size", null, ConfigType.LONG, "134217728", 0),
            number("log.cleaner.io.buffer.load.factor", null, ConfigType.DOUBLE, "0.9", 0),
            number("log.cleaner.io.buffer.size", null, ConfigType.INT, "524288", 0),
            number("log.cleaner.io.max.bytes.per.second", null, ConfigType.DOUBLE, "1.7976931348623157E308", 0),
            number("log.cleaner.threads", null, ConfigType.INT, "1", 0),
            // Reassignment tools set these for the duration of a reassignment.
            number("leader.replication.throttled.rate", null, ConfigType.LONG, null, 0),
            number("follower.replication.throttled.rate", null, ConfigType.LONG, null, 0),
            number("replica.alter.log.dirs.io.max.bytes.per.second", null, ConfigType.LONG, null, 0));

    private static final List<ConfigDefinition> FIXED = List.of(
            words("advertised.listeners", null, ConfigType.LIST, null),
            words("authorizer.class.name", null, ConfigType.STRING, ""),
            number("broker.id", null, ConfigType.INT, "-1", -1),
            words("broker.rack", null, ConfigType.STRING, null),
            words("delete.topic.enable", null, ConfigType.BOOLEAN, "true"),
            number("fetch.max.bytes", null, ConfigType.INT, "57671680", 1024),
            words("group.consumer.assignors", null, ConfigType.LIST, "uniform,range"),
            words("group.coordinator.rebalance.protocols", null, ConfigType.LIST, "classic,consumer"),
            words("group.share.assignors", null, ConfigType.LIST, "simple"),
            words("listeners", null, ConfigType.LIST, "PLAINTEXT://:9092"),
            words("log.cleaner.enable", null, ConfigType.BOOLEAN, "false"),
            words("log.dirs", null, ConfigType.LIST, null),
            number("log.retention.hours", null, ConfigType.INT, "168", -1),
            number("node.id", null, ConfigType.INT, null, 0),
            number("offset.metadata.max.bytes", null, ConfigType.INT, "4096", 0),
            words("process.roles", null, ConfigType.LIST, "broker,controller"),
            words("sasl.enabled.mechanisms", null, ConfigType.LIST, ""),
            number("socket.request.max.bytes", null, ConfigType.INT, "104857600", 1),
            words("ssl.client.auth", null, ConfigType.STRING, "none"));

    /** The static configs that a test can set, besides the defaults of topic configs. Ranges are those of Kafka 4.4. */
    static final ConfigDefinitions CONFIGURABLE = new ConfigDefinitions(List.of(
            words("auto.create.topics.enable", null, ConfigType.BOOLEAN, "true"),
            integer("default.replication.factor", "1", 1),
            integer("group.consumer.heartbeat.interval.ms", "5000", 1),
            integer("group.consumer.max.heartbeat.interval.ms", "15000", 1),
            integer("group.consumer.max.session.timeout.ms", "60000", 1),
            integer("group.consumer.min.heartbeat.interval.ms", "5000", 1),
            integer("group.consumer.min.session.timeout.ms", "45000", 1),
            integer("group.consumer.session.timeout.ms", "45000", 1),
            integer("group.initial.rebalance.delay.ms", "0", 0),
            integer("group.max.session.timeout.ms", "1800000", 0),
            integer("group.min.session.timeout.ms", "6000", 0),
            integer("group.share.delivery.count.limit", "5", 2).atMost(10),
            integer("group.share.heartbeat.interval.ms", "5000", 1),
            integer("group.share.max.delivery.count.limit", "10", 5).atMost(25),
            integer("group.share.max.heartbeat.interval.ms", "15000", 1),
            integer("group.share.max.partition.max.record.locks", "4000", 2000).atMost(10_000),
            integer("group.share.max.record.lock.duration.ms", "60000", 30_000).atMost(3_600_000),
            integer("group.share.max.session.timeout.ms", "60000", 1),
            integer("group.share.min.delivery.count.limit", "2", 2).atMost(5),
            integer("group.share.min.heartbeat.interval.ms", "5000", 1),
            integer("group.share.min.partition.max.record.locks", "100", 100).atMost(2000),
            integer("group.share.min.record.lock.duration.ms", "15000", 1000).atMost(30_000),
            integer("group.share.min.session.timeout.ms", "45000", 1),
            integer("group.share.partition.max.record.locks", "2000", 100).atMost(10_000),
            integer("group.share.record.lock.duration.ms", "30000", 1000).atMost(3_600_000),
            integer("group.share.session.timeout.ms", "45000", 1),
            integer("num.partitions", "1", 1),
            integer("transaction.max.timeout.ms", "900000", 1)));

    private BrokerConfigDefinitions() {}

    private static ConfigDefinition integer(String name, String defaultValue, int min) {
        return number(name, null, ConfigType.INT, defaultValue, min);
    }

    /** Returns the brokers' own configs together with their defaults for topics and groups. */
    static ConfigDefinitions with(Collection<ConfigDefinition> defaults) {
        List<ConfigDefinition> all = new ArrayList<>(TUNING);
        all.addAll(FIXED);
        defaults.forEach(definition -> all.add(definition.ofBroker()));
        // Last, because a group default has a narrower range as a broker config than as a group config.
        all.addAll(CONFIGURABLE.all());
        return new ConfigDefinitions(all);
    }

    /** Returns whether a config can be changed without any effect. */
    static boolean isTuning(ConfigDefinition definition) {
        return TUNING.contains(definition);
    }
}

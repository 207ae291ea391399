package dev.wirecord.net.mock.config;

import static dev.wirecord.net.mock.config.ConfigDefinition.number;
import static dev.wirecord.net.mock.config.ConfigDefinition.words;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The broker configs that apply to the mock. Kafka has hundreds more, for hosts, disks and replication. */
final class BrokerConfigDefinitions {

    /** The minimum of a config that Kafka does not restrict. */
    private static final int ANY = Integer.MIN_VALUE;

    /** Dynamic tuning configs, which have no effect on clients of the mock. */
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
            number("log.cleaner.threads", null, ConfigType.INT, "1", 0));

    /** Reassignment tools set these for the duration of a reassignment. They are dynamic only. */
    private static final List<ConfigDefinition> THROTTLES = List.of(
            number("leader.replication.throttled.rate", null, ConfigType.LONG, null, 0),
            number("follower.replication.throttled.rate", null, ConfigType.LONG, null, 0),
            number("replica.alter.log.dirs.io.max.bytes.per.second", null, ConfigType.LONG, null, 0));

    /** Static configs of threads, buffers, disks and the traffic between brokers. The mock satisfies any value. */
    private static final List<ConfigDefinition> WITHOUT_EFFECT = List.of(
            integer("broker.heartbeat.interval.ms", "2000", ANY),
            integer("broker.session.timeout.ms", "9000", ANY),
            words("controlled.shutdown.enable", null, ConfigType.BOOLEAN, "true"),
            integer("controller.socket.timeout.ms", "30000", ANY),
            integer("group.coordinator.append.linger.ms", "-1", -1),
            integer("group.coordinator.threads", "4", 1),
            integer("log.flush.offset.checkpoint.interval.ms", "60000", 0),
            longInteger("log.flush.scheduler.interval.ms", "9223372036854775807", Long.MIN_VALUE),
            longInteger("log.initial.task.delay.ms", null, 0),
            integer("offsets.load.buffer.size", "5242880", 1),
            integer("queued.max.requests", "500", 1),
            integer("replica.fetch.backoff.ms", "1000", 0),
            integer("replica.fetch.max.bytes", "1048576", 0),
            integer("replica.fetch.response.max.bytes", "10485760", 0),
            integer("replica.fetch.wait.max.ms", "500", ANY),
            longInteger("replica.high.watermark.checkpoint.interval.ms", "5000", Long.MIN_VALUE),
            longInteger("replica.lag.time.max.ms", "30000", Long.MIN_VALUE),
            integer("replica.socket.timeout.ms", "30000", ANY),
            integer("request.timeout.ms", "30000", ANY),
            integer("share.coordinator.append.linger.ms", "-1", -1),
            integer("socket.receive.buffer.bytes", "102400", ANY),
            integer("socket.send.buffer.bytes", "102400", ANY),
            integer("transaction.abort.timed.out.transaction.cleanup.interval.ms", "10000", 1),
            integer("transaction.state.log.load.buffer.size", "5242880", 1));

    /** The configs of which {@link UnsupportedConfigs} allows only some values, or none. The defaults are the mock's. */
    private static final List<ConfigDefinition> RESTRICTED = List.of(
            words("advertised.listeners", null, ConfigType.LIST, null),
            words("authorizer.class.name", null, ConfigType.STRING, ""),
            words("auto.leader.rebalance.enable", null, ConfigType.BOOLEAN, "false"),
            integer("broker.id", "-1", -1),
            words("broker.rack", null, ConfigType.STRING, null),
            words("delete.topic.enable", null, ConfigType.BOOLEAN, "true"),
            integer("fetch.max.bytes", "57671680", 1024),
            words("group.consumer.assignors", null, ConfigType.LIST, "uniform,range"),
            words(
                    "group.coordinator.rebalance.protocols",
                    null,
                    ConfigType.LIST,
                    "classic,consumer",
                    "classic",
                    "consumer",
                    "share",
                    "streams"),
            words("group.share.assignors", null, ConfigType.LIST, "simple"),
            words("listeners", null, ConfigType.LIST, "PLAINTEXT://:9092"),
            words("log.cleaner.enable", null, ConfigType.BOOLEAN, "false"),
            words("log.dirs", null, ConfigType.LIST, null),
            longInteger("log.retention.check.interval.ms", "300000", 1),
            integer("offset.metadata.max.bytes", "4096", ANY),
            integer("offsets.retention.minutes", "10080", 1),
            words("process.roles", null, ConfigType.LIST, "broker,controller", "broker", "controller"),
            integer("producer.id.expiration.ms", "86400000", 1),
            words("sasl.enabled.mechanisms", null, ConfigType.LIST, ""),
            words("ssl.client.auth", null, ConfigType.STRING, "none"),
            words("transaction.partition.verification.enable", null, ConfigType.BOOLEAN, "true"),
            integer("transactional.id.expiration.ms", "604800000", 1));

    /** The static configs that the mock applies, besides the defaults of topic configs. */
    private static final List<ConfigDefinition> APPLIED = List.of(
            words("auto.create.topics.enable", null, ConfigType.BOOLEAN, "true"),
            longInteger("connections.max.idle.ms", "600000", Long.MIN_VALUE),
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
            integer("log.retention.hours", "168", ANY),
            integer("log.retention.minutes", null, ANY),
            integer("log.roll.hours", "168", 1),
            integer("log.roll.jitter.hours", "0", 0),
            integer("node.id", null, 0),
            integer("num.partitions", "1", 1),
            integer("offsets.commit.timeout.ms", "5000", 1),
            integer("offsets.topic.num.partitions", "50", 1),
            number("offsets.topic.replication.factor", null, ConfigType.SHORT, "3", 1),
            integer("offsets.topic.segment.bytes", "104857600", 1),
            number("share.coordinator.state.topic.min.isr", null, ConfigType.SHORT, "2", 1),
            integer("share.coordinator.state.topic.num.partitions", "50", 1),
            number("share.coordinator.state.topic.replication.factor", null, ConfigType.SHORT, "3", 1),
            integer("share.coordinator.state.topic.segment.bytes", "104857600", 1),
            integer("socket.request.max.bytes", "104857600", 1),
            integer("transaction.max.timeout.ms", "900000", 1),
            integer("transaction.state.log.min.isr", "2", 1),
            integer("transaction.state.log.num.partitions", "50", 1),
            number("transaction.state.log.replication.factor", null, ConfigType.SHORT, "3", 1),
            integer("transaction.state.log.segment.bytes", "104857600", 1));

    /** The static configs, besides the defaults of topic configs. Ranges are those of Kafka 4.4. */
    static final ConfigDefinitions STATIC =
            new ConfigDefinitions(concat(List.of(TUNING, WITHOUT_EFFECT, RESTRICTED, APPLIED)));

    private static final Set<String> DYNAMIC_TUNING = new HashSet<>();

    static {
        for (ConfigDefinition definition : concat(List.of(TUNING, THROTTLES))) {
            DYNAMIC_TUNING.add(definition.name());
        }
    }

    private BrokerConfigDefinitions() {}

    private static ConfigDefinition integer(String name, @Nullable String defaultValue, int min) {
        return number(name, null, ConfigType.INT, defaultValue, min);
    }

    private static ConfigDefinition longInteger(String name, @Nullable String defaultValue, long min) {
        return number(name, null, ConfigType.LONG, defaultValue, (double) min);
    }

    private static List<ConfigDefinition> concat(List<List<ConfigDefinition>> lists) {
        List<ConfigDefinition> all = new ArrayList<>();
        lists.forEach(all::addAll);
        return all;
    }

    /** Returns the brokers' own configs together with their defaults for topics and groups. */
    static ConfigDefinitions with(Collection<ConfigDefinition> defaults) {
        List<ConfigDefinition> all = new ArrayList<>(THROTTLES);
        defaults.forEach(definition -> all.add(definition.ofBroker()));
        // Last, because a group default has a narrower range as a broker config than as a group config.
        all.addAll(STATIC.all());
        return new ConfigDefinitions(all);
    }

    /** Returns whether a config can be changed without any effect. */
    static boolean isTuning(ConfigDefinition definition) {
        return DYNAMIC_TUNING.contains(definition.name());
    }

    /** Returns whether Kafka describes a config only if it is set, as it does for throttles and internal configs. */
    static boolean isHidden(ConfigDefinition definition) {
        return definition.defaultValue() == null
                && (isTuning(definition) || definition.name().equals("log.initial.task.delay.ms"));
    }
}

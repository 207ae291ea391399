package dev.wirecord.net.mock.topic;

import static dev.wirecord.net.mock.config.ConfigDefinition.number;
import static dev.wirecord.net.mock.config.ConfigDefinition.words;

import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.config.ConfigDefinition;
import dev.wirecord.net.mock.config.ConfigDefinitions;
import dev.wirecord.net.mock.config.ConfigType;
import dev.wirecord.net.mock.log.LogSettings;
import dev.wirecord.record.Compression;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The topic configs of Kafka 4.4, with their defaults. Those that the mock applies become {@link LogSettings}. */
public final class TopicConfigDefinitions {

    /** All topic config definitions. */
    public static final ConfigDefinitions ALL = new ConfigDefinitions(List.of(
            words("cleanup.policy", "log.cleanup.policy", ConfigType.LIST, "delete", "compact", "delete"),
            words(
                    "compression.gzip.level",
                    "compression.gzip.level",
                    ConfigType.INT,
                    "-1",
                    "-1,1,2,3,4,5,6,7,8,9".split(",")),
            number("compression.lz4.level", "compression.lz4.level", ConfigType.INT, "9", 1)
                    .atMost(17),
            words(
                    "compression.type",
                    "compression.type",
                    ConfigType.STRING,
                    "producer",
                    "uncompressed",
                    "zstd",
                    "lz4",
                    "snappy",
                    "gzip",
                    "producer"),
            number("compression.zstd.level", "compression.zstd.level", ConfigType.INT, "3", -131072)
                    .atMost(22),
            number("delete.retention.ms", "log.cleaner.delete.retention.ms", ConfigType.LONG, "86400000", 0),
            words("errors.deadletterqueue.group.enable", null, ConfigType.BOOLEAN, "false"),
            number("file.delete.delay.ms", "log.segment.delete.delay.ms", ConfigType.LONG, "60000", 0),
            number("flush.messages", "log.flush.interval.messages", ConfigType.LONG, "9223372036854775807", 1),
            number("flush.ms", "log.flush.interval.ms", ConfigType.LONG, "9223372036854775807", 0),
            words("follower.replication.throttled.replicas", null, ConfigType.LIST, ""),
            number("index.interval.bytes", "log.index.interval.bytes", ConfigType.INT, "4096", 0),
            words("leader.replication.throttled.replicas", null, ConfigType.LIST, ""),
            number("local.retention.bytes", "log.local.retention.bytes", ConfigType.LONG, "-2", -2),
            number("local.retention.ms", "log.local.retention.ms", ConfigType.LONG, "-2", -2),
            number(
                    "max.compaction.lag.ms",
                    "log.cleaner.max.compaction.lag.ms",
                    ConfigType.LONG,
                    "9223372036854775807",
                    1),
            number("max.decompressed.message.bytes", "max.decompressed.message.bytes", ConfigType.INT, "2147483639", 1)
                    .atMost(2147483639),
            number("max.message.bytes", "message.max.bytes", ConfigType.INT, "1048588", 0),
            number(
                    "message.timestamp.after.max.ms",
                    "log.message.timestamp.after.max.ms",
                    ConfigType.LONG,
                    "3600000",
                    0),
            number(
                    "message.timestamp.before.max.ms",
                    "log.message.timestamp.before.max.ms",
                    ConfigType.LONG,
                    "9223372036854775807",
                    0),
            words(
                    "message.timestamp.type",
                    "log.message.timestamp.type",
                    ConfigType.STRING,
                    "CreateTime",
                    "CreateTime",
                    "LogAppendTime"),
            number("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", ConfigType.DOUBLE, "0.5", 0)
                    .atMost(1),
            number("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", ConfigType.LONG, "0", 0),
            number("min.insync.replicas", "min.insync.replicas", ConfigType.INT, "1", 1),
            words("preallocate", "log.preallocate", ConfigType.BOOLEAN, "false"),
            number("remote.copy.lag.bytes", "log.remote.copy.lag.bytes", ConfigType.LONG, "-1", -1),
            number("remote.copy.lag.ms", "log.remote.copy.lag.ms", ConfigType.LONG, "0", -1),
            words("remote.log.copy.disable", null, ConfigType.BOOLEAN, "false"),
            words("remote.log.delete.on.disable", null, ConfigType.BOOLEAN, "false"),
            words("remote.storage.enable", null, ConfigType.BOOLEAN, "false"),
            number("retention.bytes", "log.retention.bytes", ConfigType.LONG, "-1", -9.3e18),
            number("retention.ms", "log.retention.ms", ConfigType.LONG, "604800000", -1),
            number("segment.bytes", "log.segment.bytes", ConfigType.INT, "1073741824", 1048576),
            number("segment.index.bytes", "log.index.size.max.bytes", ConfigType.INT, "10485760", 4),
            number("segment.jitter.ms", "log.roll.jitter.ms", ConfigType.LONG, "0", 0),
            number("segment.ms", "log.roll.ms", ConfigType.LONG, "604800000", 1),
            words("unclean.leader.election.enable", "unclean.leader.election.enable", ConfigType.BOOLEAN, "false")));

    private TopicConfigDefinitions() {}

    /** Derives the log settings on a broker from a topic's configs and the broker's defaults. */
    static LogSettings settings(Map<String, String> own, BrokerDefaults ofBrokers, int broker) {
        Map<String, String> all = new HashMap<>(own);
        for (ConfigDefinition definition : ALL.all()) {
            String value = definition.brokerName() == null ? null : ofBrokers.get(broker, definition.brokerName());
            if (value != null) {
                all.putIfAbsent(definition.name(), value);
            }
        }
        return settings(all);
    }

    /**
     * Derives the log settings from topic configs.
     *
     * @throws ApiErrorException if a config is unknown or its value is invalid
     */
    static LogSettings settings(Map<String, String> configs) {
        ALL.require(configs);
        String compression = ALL.value(configs, "compression.type");
        return new LogSettings(
                Integer.parseInt(ALL.value(configs, "max.message.bytes")),
                ConfigDefinition.elements(ALL.value(configs, "cleanup.policy")).contains("compact"),
                ALL.value(configs, "message.timestamp.type").equals("LogAppendTime"),
                Arrays.stream(Compression.values())
                        .filter(each -> each.kafkaName().equals(compression)
                                || (each == Compression.NONE && compression.equals("uncompressed")))
                        .findFirst(),
                Long.parseLong(ALL.value(configs, "message.timestamp.before.max.ms")),
                Long.parseLong(ALL.value(configs, "message.timestamp.after.max.ms")),
                Integer.parseInt(ALL.value(configs, "min.insync.replicas")),
                Boolean.parseBoolean(ALL.value(configs, "unclean.leader.election.enable")),
                retentionMs(configs),
                Long.parseLong(ALL.value(configs, "retention.bytes")));
    }

    /** Returns the retention time, which is unlimited unless cleanup.policy includes delete. */
    private static long retentionMs(Map<String, String> configs) {
        boolean deletes =
                ConfigDefinition.elements(ALL.value(configs, "cleanup.policy")).contains("delete");
        return deletes ? Long.parseLong(ALL.value(configs, "retention.ms")) : -1;
    }
}

package dev.wirecord.net.mock.topic;

import static dev.wirecord.net.mock.config.Option.number;
import static dev.wirecord.net.mock.config.Option.words;

import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.config.Option;
import dev.wirecord.net.mock.config.OptionType;
import dev.wirecord.net.mock.config.Options;
import dev.wirecord.net.mock.log.LogSettings;
import dev.wirecord.record.Compression;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The topic configs of Kafka 4.4, with their defaults. Those that the mock applies become {@link LogSettings}. */
public final class TopicOptions {

    /** All topic config definitions. */
    public static final Options ALL = new Options(List.of(
            words("cleanup.policy", "log.cleanup.policy", OptionType.LIST, "delete", "compact", "delete"),
            number("compression.gzip.level", "compression.gzip.level", OptionType.INT, "-1", -1),
            number("compression.lz4.level", "compression.lz4.level", OptionType.INT, "9", 1),
            words(
                    "compression.type",
                    "compression.type",
                    OptionType.STRING,
                    "producer",
                    "uncompressed",
                    "zstd",
                    "lz4",
                    "snappy",
                    "gzip",
                    "producer"),
            number("compression.zstd.level", "compression.zstd.level", OptionType.INT, "3", -131072),
            number("delete.retention.ms", "log.cleaner.delete.retention.ms", OptionType.LONG, "86400000", 0),
            words("errors.deadletterqueue.group.enable", null, OptionType.BOOLEAN, "false"),
            number("file.delete.delay.ms", "log.segment.delete.delay.ms", OptionType.LONG, "60000", 0),
            number("flush.messages", "log.flush.interval.messages", OptionType.LONG, "9223372036854775807", 1),
            number("flush.ms", "log.flush.interval.ms", OptionType.LONG, "9223372036854775807", 0),
            words("follower.replication.throttled.replicas", null, OptionType.LIST, ""),
            number("index.interval.bytes", "log.index.interval.bytes", OptionType.INT, "4096", 0),
            words("leader.replication.throttled.replicas", null, OptionType.LIST, ""),
            number("local.retention.bytes", "log.local.retention.bytes", OptionType.LONG, "-2", -2),
            number("local.retention.ms", "log.local.retention.ms", OptionType.LONG, "-2", -2),
            number(
                    "max.compaction.lag.ms",
                    "log.cleaner.max.compaction.lag.ms",
                    OptionType.LONG,
                    "9223372036854775807",
                    1),
            number("max.decompressed.message.bytes", "max.decompressed.message.bytes", OptionType.INT, "2147483639", 0),
            number("max.message.bytes", "message.max.bytes", OptionType.INT, "1048588", 0),
            number(
                    "message.timestamp.after.max.ms",
                    "log.message.timestamp.after.max.ms",
                    OptionType.LONG,
                    "3600000",
                    0),
            number(
                    "message.timestamp.before.max.ms",
                    "log.message.timestamp.before.max.ms",
                    OptionType.LONG,
                    "9223372036854775807",
                    0),
            words(
                    "message.timestamp.type",
                    "log.message.timestamp.type",
                    OptionType.STRING,
                    "CreateTime",
                    "CreateTime",
                    "LogAppendTime"),
            number("min.cleanable.dirty.ratio", "log.cleaner.min.cleanable.ratio", OptionType.DOUBLE, "0.5", 0),
            number("min.compaction.lag.ms", "log.cleaner.min.compaction.lag.ms", OptionType.LONG, "0", 0),
            number("min.insync.replicas", "min.insync.replicas", OptionType.INT, "1", 1),
            words("preallocate", "log.preallocate", OptionType.BOOLEAN, "false"),
            number("remote.copy.lag.bytes", "log.remote.copy.lag.bytes", OptionType.LONG, "-1", -1),
            number("remote.copy.lag.ms", "log.remote.copy.lag.ms", OptionType.LONG, "0", -1),
            words("remote.log.copy.disable", null, OptionType.BOOLEAN, "false"),
            words("remote.log.delete.on.disable", null, OptionType.BOOLEAN, "false"),
            words("remote.storage.enable", null, OptionType.BOOLEAN, "false"),
            number("retention.bytes", "log.retention.bytes", OptionType.LONG, "-1", -9.3e18),
            number("retention.ms", "log.retention.ms", OptionType.LONG, "604800000", -1),
            number("segment.bytes", "log.segment.bytes", OptionType.INT, "1073741824", 1048576),
            number("segment.index.bytes", "log.index.size.max.bytes", OptionType.INT, "10485760", 4),
            number("segment.jitter.ms", "log.roll.jitter.ms", OptionType.LONG, "0", 0),
            number("segment.ms", "log.roll.ms", OptionType.LONG, "604800000", 1),
            words("unclean.leader.election.enable", "unclean.leader.election.enable", OptionType.BOOLEAN, "false")));

    private TopicOptions() {}

    /** Returns the broker defaults under their topic config names. */
    static Map<String, String> inherited(BrokerDefaults ofBrokers) {
        Map<String, String> inherited = new HashMap<>();
        for (Option option : ALL.all()) {
            String value = option.brokerName() == null ? null : ofBrokers.get(option.brokerName());
            if (value != null) {
                inherited.put(option.name(), value);
            }
        }
        return inherited;
    }

    /**
     * Derives the log settings from topic configs.
     *
     * @throws Refusal if a config is unknown or its value is invalid
     */
    static LogSettings settings(Map<String, String> options) {
        ALL.require(options);
        String compression = ALL.value(options, "compression.type");
        return new LogSettings(
                Integer.parseInt(ALL.value(options, "max.message.bytes")),
                Option.elements(ALL.value(options, "cleanup.policy")).contains("compact"),
                ALL.value(options, "message.timestamp.type").equals("LogAppendTime"),
                Arrays.stream(Compression.values())
                        .filter(each -> each.kafkaName().equals(compression)
                                || (each == Compression.NONE && compression.equals("uncompressed")))
                        .findFirst(),
                Long.parseLong(ALL.value(options, "message.timestamp.before.max.ms")),
                Long.parseLong(ALL.value(options, "message.timestamp.after.max.ms")),
                Integer.parseInt(ALL.value(options, "min.insync.replicas")),
                retentionMs(options),
                Long.parseLong(ALL.value(options, "retention.bytes")));
    }

    /** Returns the retention time, which is unlimited unless cleanup.policy includes delete. */
    private static long retentionMs(Map<String, String> options) {
        boolean deletes = Option.elements(ALL.value(options, "cleanup.policy")).contains("delete");
        return deletes ? Long.parseLong(ALL.value(options, "retention.ms")) : -1;
    }
}

package dev.wirecord.net.mock.group.coordinator;

import static dev.wirecord.net.mock.config.ConfigDefinition.number;
import static dev.wirecord.net.mock.config.ConfigDefinition.words;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.config.ConfigDefinition;
import dev.wirecord.net.mock.config.ConfigDefinitions;
import dev.wirecord.net.mock.config.ConfigType;
import dev.wirecord.net.mock.config.StaticConfig;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** The group configs of Kafka 4.4, with the brokers' defaults and limits. Internal configs are omitted. */
public final class GroupConfigDefinitions {

    static final String OFFSET_RESET = "share.auto.offset.reset";

    private static final String BY_DURATION = "by_duration:";
    private static final String RACK_TAGS = "streams.rack.aware.assignment.tags";

    /** All group config definitions. */
    public static final ConfigDefinitions ALL = new ConfigDefinitions(List.of(
            bounded("consumer.session.timeout.ms", "45000"),
            bounded("consumer.heartbeat.interval.ms", "5000"),
            inherited("consumer.assignment.interval.ms", "1000", 0, 15000),
            bounded("share.session.timeout.ms", "45000"),
            bounded("share.heartbeat.interval.ms", "5000"),
            inherited("share.assignment.interval.ms", "1000", 0, 15000),
            bounded("share.record.lock.duration.ms", "30000"),
            bounded("share.delivery.count.limit", "5"),
            bounded("share.partition.max.record.locks", "2000"),
            words(OFFSET_RESET, null, ConfigType.STRING, "latest"),
            words(
                    "share.isolation.level",
                    null,
                    ConfigType.STRING,
                    "read_uncommitted",
                    "read_committed",
                    "read_uncommitted"),
            words("share.renew.acknowledge.enable", null, ConfigType.BOOLEAN, "true"),
            inherited("streams.session.timeout.ms", "45000", 45000, 60000),
            inherited("streams.heartbeat.interval.ms", "5000", 5000, 15000),
            inherited("streams.assignment.interval.ms", "1000", 0, 15000),
            inherited("streams.initial.rebalance.delay.ms", "3000", 0, Integer.MAX_VALUE),
            inherited("streams.num.standby.replicas", "0", 0, 2),
            words(RACK_TAGS, "group." + RACK_TAGS, ConfigType.LIST, ""),
            words("streams.assignor.name", "group.streams.assignors", ConfigType.STRING, "sticky", "sticky"),
            words("errors.deadletterqueue.topic.name", null, ConfigType.STRING, ""),
            words("errors.deadletterqueue.copy.record.enable", null, ConfigType.BOOLEAN, "false")));

    private GroupConfigDefinitions() {}

    /** Creates a config whose minimum and maximum are broker configs, which {@link #check} applies. */
    private static ConfigDefinition bounded(String name, String value) {
        return inherited(name, value, 1, Integer.MAX_VALUE);
    }

    /** Defines a numeric config whose broker default has the same name with a prefix. */
    private static ConfigDefinition inherited(String name, String value, double smallest, double largest) {
        return number(name, "group." + name, ConfigType.INT, value, smallest).atMost(largest);
    }

    /**
     * Validates the constraints that go beyond type and range.
     *
     * @throws ApiErrorException if a value is invalid
     */
    static void check(Map<String, String> values, StaticConfig brokers) {
        brokers.checkGroup(values).ifPresent(problem -> {
            throw new ApiErrorException(KafkaError.INVALID_CONFIG, problem);
        });
        backlog(ALL.value(values, OFFSET_RESET));
        List<String> tags = ConfigDefinition.elements(ALL.value(values, RACK_TAGS));
        if (new HashSet<>(tags).size() < tags.size()) {
            throw new ApiErrorException(KafkaError.INVALID_CONFIG, RACK_TAGS + " must not contain duplicates");
        }
        if (!ALL.value(values, "errors.deadletterqueue.topic.name").isEmpty()) {
            throw new ApiErrorException(KafkaError.INVALID_CONFIG, "the mock does not support dead letter queues");
        }
    }

    /** Returns the maximum age of the existing records that a new share group reads. */
    static Duration backlog(String reset) {
        try {
            Duration backlog = switch (reset) {
                case "earliest" -> Duration.ofSeconds(Long.MAX_VALUE);
                case "latest" -> Duration.ZERO;
                default -> Duration.parse(reset.startsWith(BY_DURATION) ? reset.substring(BY_DURATION.length()) : "");
            };
            if (!backlog.isNegative()) {
                return backlog;
            }
        } catch (DateTimeParseException e) {
            // Rejected below, like a negative duration.
        }
        throw new ApiErrorException(
                KafkaError.INVALID_CONFIG,
                OFFSET_RESET + " must be earliest, latest or by_duration:<ISO-8601 duration>, but was \"" + reset
                        + "\"");
    }
}

package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.net.mock.config.BrokerDefaults;
import dev.wirecord.net.mock.config.ResourceType;
import dev.wirecord.net.mock.config.StaticConfig;
import dev.wirecord.net.mock.config.StoredConfigs;
import dev.wirecord.net.mock.group.classic.ClassicSettings;
import dev.wirecord.net.mock.group.consumer.ConsumerSettings;
import dev.wirecord.net.mock.group.share.ShareSettings;
import java.time.Duration;
import java.util.Map;

/** Derives the settings of a group from its configs. Changes apply from the next heartbeat or record. */
final class GroupSettings {

    private final StaticConfig brokers;
    private final StoredConfigs configs;

    GroupSettings(StaticConfig brokers) {
        this.brokers = brokers;
        this.configs = new StoredConfigs(
                ResourceType.GROUP,
                GroupConfigDefinitions.ALL,
                values -> GroupConfigDefinitions.check(values, brokers),
                new BrokerDefaults(Map.of(), Map.of(), brokers.values()));
    }

    /** Returns the settings of all classic groups. */
    ClassicSettings classic() {
        return new ClassicSettings(
                brokers.millis("group.initial.rebalance.delay.ms"),
                brokers.millis("group.min.session.timeout.ms"),
                brokers.millis("group.max.session.timeout.ms"));
    }

    /** Returns the stored group configs. */
    StoredConfigs configs() {
        return configs;
    }

    /** Returns the settings of a consumer group. */
    ConsumerSettings consumer(String groupId) {
        return members("consumer", configs.values(groupId));
    }

    private ConsumerSettings members(String protocol, Map<String, String> values) {
        return new ConsumerSettings(
                Duration.ofMillis(brokers.heartbeatIntervalMs(values, protocol)),
                Duration.ofMillis(brokers.groupValue(values, protocol + ".session.timeout.ms")));
    }

    /** Returns the settings of a share group. */
    ShareSettings share(String groupId) {
        Map<String, String> values = configs.values(groupId);
        return new ShareSettings(
                members("share", values),
                Duration.ofMillis(brokers.groupValue(values, "share.record.lock.duration.ms")),
                brokers.groupValue(values, "share.delivery.count.limit"),
                brokers.groupValue(values, "share.partition.max.record.locks"),
                GroupConfigDefinitions.backlog(
                        GroupConfigDefinitions.ALL.value(values, GroupConfigDefinitions.OFFSET_RESET)),
                GroupConfigDefinitions.ALL
                        .value(values, "share.isolation.level")
                        .equals("read_committed"),
                Boolean.parseBoolean(GroupConfigDefinitions.ALL.value(values, "share.renew.acknowledge.enable")));
    }
}

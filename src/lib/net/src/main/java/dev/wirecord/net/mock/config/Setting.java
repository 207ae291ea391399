package dev.wirecord.net.mock.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The effective value of a config on one resource.
 *
 * @param definition the config definition
 * @param value the effective value, if any
 * @param isReadOnly whether the config cannot be altered
 * @param origins the config's synonyms, in order of precedence
 */
public record Setting(ConfigDefinition definition, @Nullable String value, boolean isReadOnly, List<Origin> origins) {

    /** The config source of default values. */
    static final byte DEFAULT = 5;

    /**
     * A synonym: one source of a value for a config.
     *
     * @param name the config's name in that source
     * @param value the value
     * @param source the config source in DescribeConfigs
     */
    public record Origin(String name, @Nullable String value, byte source) {}

    /** The config source of dynamic cluster-wide defaults. */
    static final byte FROM_ALL_BROKERS = 3;

    /** The source of values that the brokers were started with. */
    static final byte STATIC_BROKER_CONFIG = 4;

    /**
     * Resolves a config for a resource.
     *
     * @param own the configs set on the resource
     * @param ofBrokers the broker defaults, by their broker names
     * @param broker the id of the broker that describes the resource
     */
    public static Setting of(
            ResourceType owner,
            ConfigDefinition definition,
            Map<String, String> own,
            BrokerDefaults ofBrokers,
            int broker) {
        List<Origin> origins = new ArrayList<>();
        String value = own.get(definition.name());
        if (value != null) {
            origins.add(new Origin(definition.name(), value, owner.source()));
        }
        String brokerName = definition.brokerName();
        if (brokerName != null) {
            origins.addAll(ofBrokers.origins(broker, brokerName, definition.defaultValue()));
            value = value == null ? ofBrokers.get(broker, brokerName) : value;
        } else if (owner == ResourceType.GROUP) {
            // Kafka lists such defaults for groups, but not for topics.
            origins.add(new Origin(definition.name(), definition.defaultValue(), DEFAULT));
        }
        return new Setting(definition, value == null ? definition.defaultValue() : value, false, origins);
    }

    /** Returns the config source for DescribeConfigs. */
    public byte source() {
        return origins.isEmpty() ? DEFAULT : origins.get(0).source();
    }
}

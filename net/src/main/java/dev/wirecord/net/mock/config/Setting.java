package dev.wirecord.net.mock.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An option with the value that it has somewhere.
 *
 * @param option the option
 * @param value the value that counts, if there is one
 * @param isReadOnly whether administrators cannot change it
 * @param origins all places that have a value for it, the one that counts first
 */
public record Setting(Option option, @Nullable String value, boolean isReadOnly, List<Origin> origins) {

    /** What DescribeConfigs has for values that nobody has set. */
    static final byte DEFAULT = 5;

    /**
     * A place that has a value for an option.
     *
     * @param name what the option is called there
     * @param value the value
     * @param source its number in DescribeConfigs
     */
    public record Origin(String name, @Nullable String value, byte source) {}

    /** What DescribeConfigs has for values that were set for all brokers. */
    static final byte FROM_ALL_BROKERS = 3;

    /** The source of values that the brokers were started with. */
    static final byte STATIC_BROKER_CONFIG = 4;

    /**
     * What something has for an option.
     *
     * @param own the values that were set for it
     * @param ofBrokers the values that were set for all brokers, by their names for them
     */
    public static Setting of(ResourceType owner, Option option, Map<String, String> own, BrokerDefaults ofBrokers) {
        List<Origin> origins = new ArrayList<>();
        String value = own.get(option.name());
        if (value != null) {
            origins.add(new Origin(option.name(), value, owner.source()));
        }
        String brokerName = option.brokerName();
        if (brokerName != null) {
            String inherited = ofBrokers.dynamic().get(brokerName);
            if (inherited != null) {
                origins.add(new Origin(brokerName, inherited, FROM_ALL_BROKERS));
            }
            String atStart = ofBrokers.atStart().get(brokerName);
            if (atStart != null) {
                origins.add(new Origin(brokerName, atStart, STATIC_BROKER_CONFIG));
            }
            if (!BrokerOptions.WITHOUT_DEFAULT.contains(brokerName)) {
                origins.add(new Origin(brokerName, option.defaultValue(), DEFAULT));
            }
        } else if (owner == ResourceType.GROUP) {
            // Kafka names such defaults for groups, and not for topics.
            origins.add(new Origin(option.name(), option.defaultValue(), DEFAULT));
        }
        return new Setting(
                option,
                origins.isEmpty() ? option.defaultValue() : origins.get(0).value(),
                false,
                origins);
    }

    /** Where the value comes from, as a number of DescribeConfigs. */
    public byte source() {
        return origins.isEmpty() ? DEFAULT : origins.get(0).source();
    }
}

package dev.wirecord.net.mock.config;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a config of any resource type.
 *
 * @param name the config name
 * @param brokerName the name of its broker default, or null if there is none
 * @param type the value type
 * @param defaultValue the default value, if any
 * @param smallest the minimum, for numeric types only
 * @param largest the maximum, for numeric types only
 * @param allowed the valid values; empty if they are unrestricted
 */
public record ConfigDefinition(
        String name,
        @Nullable String brokerName,
        ConfigType type,
        @Nullable String defaultValue,
        double smallest,
        double largest,
        Set<String> allowed) {

    /** Defines a numeric config with a minimum. */
    public static ConfigDefinition number(
            String name, @Nullable String brokerName, ConfigType type, @Nullable String value, double smallest) {
        return new ConfigDefinition(name, brokerName, type, value, smallest, Double.MAX_VALUE, Set.of());
    }

    /** Defines a boolean, string or list config, or one with a fixed set of values. */
    public static ConfigDefinition words(
            String name, @Nullable String brokerName, ConfigType type, @Nullable String value, String... allowed) {
        return new ConfigDefinition(name, brokerName, type, value, 0, 0, Set.of(allowed));
    }

    /** Returns this definition with a maximum. */
    public ConfigDefinition atMost(double newLargest) {
        return new ConfigDefinition(name, brokerName, type, defaultValue, smallest, newLargest, allowed);
    }

    /** Returns the definition of this config's broker default. */
    ConfigDefinition ofBroker() {
        String value = BrokerDefaults.hasFallback(requireNonNull(brokerName)) ? null : defaultValue;
        return new ConfigDefinition(brokerName, null, type, value, smallest, largest, allowed);
    }

    /**
     * Validates a value.
     *
     * @throws ApiErrorException if it is invalid
     */
    void require(String value) {
        if (!accepts(value)) {
            throw new ApiErrorException(
                    KafkaError.INVALID_CONFIG, name + " must be " + expected() + ", but was \"" + value + "\"");
        }
    }

    /** Returns whether a value is valid. */
    boolean accepts(String value) {
        return switch (type) {
            case BOOLEAN -> Set.of("true", "false").contains(normalize(value));
            case STRING -> allowed.isEmpty() || allowed.contains(value);
            case LIST -> allowed.isEmpty() || allowed.containsAll(elements(value));
            case SHORT, INT, LONG, DOUBLE -> allowed.isEmpty() ? isNumber(value) : allowed.contains(value);
        };
    }

    /** Returns a value as Kafka parses and describes it: a boolean is trimmed and in lower case. */
    String normalize(String value) {
        return type == ConfigType.BOOLEAN ? value.trim().toLowerCase(Locale.ROOT) : value;
    }

    /** Describes the valid values, for an error message. */
    String expected() {
        if (!allowed.isEmpty()) {
            return (type == ConfigType.LIST ? "a list of " : "one of ") + new TreeSet<>(allowed);
        }
        return switch (type) {
            case BOOLEAN -> "true or false";
            case STRING -> "a string";
            case LIST -> "a comma-separated list";
            case SHORT -> "an integer from " + (int) smallest + " to " + Short.MAX_VALUE;
            case INT -> "an integer from " + (int) smallest + " to " + (int) largest;
            case LONG -> "an integer from " + (long) smallest + " to " + (long) largest;
            case DOUBLE ->
                largest == Double.MAX_VALUE
                        ? "a number of at least " + smallest
                        : "a number from " + smallest + " to " + largest;
        };
    }

    /** Returns the documentation for DescribeConfigs. */
    String documentation() {
        return name + " must be " + expected() + ". See the Apache Kafka documentation for its meaning.";
    }

    private boolean isNumber(String value) {
        try {
            double number = switch (type) {
                case SHORT -> Short.parseShort(value);
                case INT -> Integer.parseInt(value);
                case LONG -> Long.parseLong(value);
                default -> Double.parseDouble(value);
            };
            return number >= smallest && number <= largest;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Splits a comma-separated list. */
    public static List<String> elements(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }
}

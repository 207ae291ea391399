package dev.wirecord.net.mock.config;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An option, whatever has it.
 *
 * @param name its name
 * @param brokerName what brokers call the default for it, or null when they have none
 * @param type what its values are
 * @param defaultValue the value where nobody sets one, which may be none
 * @param smallest the smallest number; not for other types
 * @param largest the largest number; not for other types
 * @param allowed the words that it may have; empty when there are more
 */
public record Option(
        String name,
        @Nullable String brokerName,
        OptionType type,
        @Nullable String defaultValue,
        double smallest,
        double largest,
        Set<String> allowed) {

    /** An option that is a number, and not too small. */
    public static Option number(
            String name, @Nullable String brokerName, OptionType type, @Nullable String value, double smallest) {
        return new Option(name, brokerName, type, value, smallest, Double.MAX_VALUE, Set.of());
    }

    /** An option that is true or false, text, or a list. */
    public static Option words(
            String name, @Nullable String brokerName, OptionType type, @Nullable String value, String... allowed) {
        return new Option(name, brokerName, type, value, 0, 0, Set.of(allowed));
    }

    /** The same with a limit. */
    public Option atMost(double newLargest) {
        return new Option(name, brokerName, type, defaultValue, smallest, newLargest, allowed);
    }

    /** The default that brokers have for it, as an option of theirs. */
    Option ofBroker() {
        String value = BrokerOptions.WITHOUT_DEFAULT.contains(requireNonNull(brokerName)) ? null : defaultValue;
        return new Option(brokerName, null, type, value, smallest, largest, allowed);
    }

    /**
     * Checks a value.
     *
     * @throws Refusal when the option cannot have it
     */
    void require(String value) {
        if (!accepts(value)) {
            throw new Refusal(
                    KafkaError.INVALID_CONFIG, name + " must be " + expected() + ", but was \"" + value + "\"");
        }
    }

    /** Returns whether a value is valid. */
    boolean accepts(String value) {
        return switch (type) {
            case BOOLEAN -> value.equals("true") || value.equals("false");
            case STRING -> allowed.isEmpty() || allowed.contains(value);
            case LIST -> allowed.isEmpty() || allowed.containsAll(elements(value));
            case INT, LONG, DOUBLE -> isNumber(value);
        };
    }

    /** Describes the valid values, for an error message. */
    String expected() {
        return switch (type) {
            case BOOLEAN -> "true or false";
            case STRING -> "one of " + new TreeSet<>(allowed);
            case LIST -> "a list of " + new TreeSet<>(allowed);
            case INT -> "an integer from " + (int) smallest + " to " + (int) largest;
            case LONG -> "an integer from " + (long) smallest + " to " + (long) largest;
            case DOUBLE -> "a number of at least " + smallest;
        };
    }

    private boolean isNumber(String value) {
        try {
            double number = switch (type) {
                case INT -> Integer.parseInt(value);
                case LONG -> Long.parseLong(value);
                default -> Double.parseDouble(value);
            };
            return number >= smallest && number <= largest;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** The elements of a list, which are separated by commas. */
    public static List<String> elements(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }
}

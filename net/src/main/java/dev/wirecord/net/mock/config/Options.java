package dev.wirecord.net.mock.config;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All options that something has. */
public final class Options {

    private final Map<String, Option> byName = new LinkedHashMap<>();

    /** Some options, in the order in which they are told. */
    public Options(List<Option> all) {
        all.forEach(option -> byName.put(option.name(), option));
    }

    /** All of them. */
    public Collection<Option> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /**
     * The option of that name.
     *
     * @throws Refusal when there is none
     */
    public Option find(String name) {
        Option option = byName.get(name);
        if (option == null) {
            throw new Refusal(KafkaError.INVALID_CONFIG, "unknown config \"" + name + "\"");
        }
        return option;
    }

    /** The value of an option that always has one. */
    public String value(Map<String, String> own, String name) {
        String value = own.get(name);
        return value == null ? requireNonNull(find(name).defaultValue(), name) : value;
    }

    /**
     * Checks values.
     *
     * @throws Refusal when an option does not exist, or cannot have its value
     */
    public void require(Map<String, String> values) {
        values.forEach((name, value) -> find(name).require(value));
    }
}

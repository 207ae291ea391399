package dev.wirecord.net.mock.config;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The config definitions of one resource type. */
public final class Options {

    private final Map<String, Option> byName = new LinkedHashMap<>();

    /** Creates a set of definitions, in the order in which they are described. */
    public Options(List<Option> all) {
        all.forEach(option -> byName.put(option.name(), option));
    }

    /** Returns all definitions. */
    public Collection<Option> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /**
     * Returns the definition of a config.
     *
     * @throws Refusal if the config is unknown
     */
    public Option find(String name) {
        Option option = byName.get(name);
        if (option == null) {
            throw new Refusal(KafkaError.INVALID_CONFIG, "unknown config \"" + name + "\"");
        }
        return option;
    }

    /** Returns the effective value of a config that always has one. */
    public String value(Map<String, String> own, String name) {
        String value = own.get(name);
        return value == null ? requireNonNull(find(name).defaultValue(), name) : value;
    }

    /**
     * Validates configs.
     *
     * @throws Refusal if a config is unknown or its value is invalid
     */
    public void require(Map<String, String> values) {
        values.forEach((name, value) -> find(name).require(value));
    }
}

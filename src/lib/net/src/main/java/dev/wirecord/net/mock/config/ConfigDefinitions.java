package dev.wirecord.net.mock.config;

import static java.util.Objects.requireNonNull;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The config definitions of one resource type. */
public final class ConfigDefinitions {

    private final Map<String, ConfigDefinition> byName = new LinkedHashMap<>();

    /** Creates a set of definitions, in the order in which they are described. */
    public ConfigDefinitions(List<ConfigDefinition> all) {
        all.forEach(definition -> byName.put(definition.name(), definition));
    }

    /** Returns all definitions. */
    public Collection<ConfigDefinition> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    /**
     * Returns the definition of a config.
     *
     * @throws ApiErrorException if the config is unknown
     */
    public ConfigDefinition find(String name) {
        ConfigDefinition definition = byName.get(name);
        if (definition == null) {
            throw new ApiErrorException(KafkaError.INVALID_CONFIG, "unknown config \"" + name + "\"");
        }
        return definition;
    }

    /** Returns the effective value of a config that always has one. */
    public String value(Map<String, String> own, String name) {
        String value = own.get(name);
        ConfigDefinition definition = find(name);
        return value == null ? requireNonNull(definition.defaultValue(), name) : definition.normalize(value);
    }

    /**
     * Validates configs.
     *
     * @throws ApiErrorException if a config is unknown or its value is invalid
     */
    public void require(Map<String, String> values) {
        values.forEach((name, value) -> find(name).require(value));
    }
}

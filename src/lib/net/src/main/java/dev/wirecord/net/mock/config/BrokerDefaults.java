package dev.wirecord.net.mock.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The broker configs that topics and groups inherit, by their broker names.
 *
 * @param dynamic the cluster-wide dynamic configs, which take precedence
 * @param atStart the static configs
 */
public record BrokerDefaults(Map<String, String> dynamic, Map<String, String> atStart) {

    /** No broker config is set. */
    public static final BrokerDefaults NONE = new BrokerDefaults(Map.of(), Map.of());

    /** Returns the effective value of a broker config, or null if it is not set. */
    public @Nullable String get(String name) {
        return dynamic.getOrDefault(name, atStart.get(name));
    }
}

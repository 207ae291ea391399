package dev.wirecord.net.mock.config;

import static dev.wirecord.net.mock.config.ConfigDefinition.number;
import static dev.wirecord.net.mock.config.ConfigDefinition.words;

import java.util.List;

/** Stores client metrics subscriptions (KIP-714). No metrics are requested from clients. */
public final class ClientMetrics {

    private static final ConfigDefinitions DEFINITIONS = new ConfigDefinitions(List.of(
            words("metrics", null, ConfigType.LIST, ""),
            number("interval.ms", null, ConfigType.INT, "300000", 100).atMost(3_600_000),
            words("match", null, ConfigType.LIST, "")));

    private ClientMetrics() {}

    /** Creates an empty subscription store. */
    public static Configured configs() {
        return new StoredConfigs(ResourceType.CLIENT_METRICS, DEFINITIONS, values -> {});
    }
}

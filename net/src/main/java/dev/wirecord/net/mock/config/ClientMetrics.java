package dev.wirecord.net.mock.config;

import static dev.wirecord.net.mock.config.Option.number;
import static dev.wirecord.net.mock.config.Option.words;

import java.util.List;

/** Stores client metrics subscriptions (KIP-714). No metrics are requested from clients. */
public final class ClientMetrics {

    private static final Options OPTIONS = new Options(List.of(
            words("metrics", null, OptionType.LIST, ""),
            number("interval.ms", null, OptionType.INT, "300000", 100).atMost(3_600_000),
            words("match", null, OptionType.LIST, "")));

    private ClientMetrics() {}

    /** Creates an empty subscription store. */
    public static Configured configs() {
        return new StoredConfigs(ResourceType.CLIENT_METRICS, OPTIONS, values -> {});
    }
}

package dev.wirecord.net.mock.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The broker configs that are set, by their broker names and in order of precedence. Topics and groups inherit them.
 *
 * @param perBroker the dynamic configs of single brokers, by broker id
 * @param dynamic the cluster-wide dynamic configs
 * @param atStart the static configs
 */
public record BrokerDefaults(
        Map<Integer, Map<String, String>> perBroker, Map<String, String> dynamic, Map<String, String> atStart) {

    /** No broker config is set. */
    public static final BrokerDefaults NONE = new BrokerDefaults(Map.of(), Map.of(), Map.of());

    /** The id of a broker without configs of its own. */
    public static final int ANY_BROKER = -1;

    /** A static config that applies if its counterpart in milliseconds is not set. */
    private record Fallback(
            String name, long unitMs, @Nullable String defaultValue) {}

    private static final long HOUR_MS = 3_600_000;

    private static final Map<String, List<Fallback>> FALLBACKS = Map.of(
            "log.flush.interval.ms",
            List.of(new Fallback("log.flush.scheduler.interval.ms", 1, "9223372036854775807")),
            "log.retention.ms",
            List.of(
                    new Fallback("log.retention.minutes", 60_000, null),
                    new Fallback("log.retention.hours", HOUR_MS, "168")),
            "log.roll.jitter.ms",
            List.of(new Fallback("log.roll.jitter.hours", HOUR_MS, "0")),
            "log.roll.ms",
            List.of(new Fallback("log.roll.hours", HOUR_MS, "168")));

    /** Returns whether a config has no default, because brokers fall back to another one, such as that in hours. */
    static boolean hasFallback(String name) {
        return FALLBACKS.containsKey(name);
    }

    /** Returns the effective value of a config on a broker, or null if neither it nor a fallback is set. */
    public @Nullable String get(int broker, String name) {
        String value = own(broker).getOrDefault(name, dynamic.getOrDefault(name, atStart.get(name)));
        if (value != null) {
            return value;
        }
        for (Fallback fallback : FALLBACKS.getOrDefault(name, List.of())) {
            String units = atStart.get(fallback.name());
            if (units != null) {
                // Any negative retention is unlimited.
                return String.valueOf(Math.max(-1, Long.parseLong(units) * fallback.unitMs()));
            }
        }
        return null;
    }

    /** Returns the synonyms of a config on a broker, in order of precedence. */
    List<Setting.Origin> origins(int broker, String name, @Nullable String defaultValue) {
        List<Setting.Origin> origins = new ArrayList<>();
        add(origins, name, own(broker).get(name), ResourceType.BROKER.source());
        add(origins, name, dynamic.get(name), Setting.FROM_ALL_BROKERS);
        add(origins, name, atStart.get(name), Setting.STATIC_BROKER_CONFIG);
        List<Fallback> fallbacks = FALLBACKS.get(name);
        if (fallbacks == null) {
            add(origins, name, defaultValue, Setting.DEFAULT);
        } else if (!origins.isEmpty()) {
            // Kafka lists no synonyms for a config without a value, even if a fallback is in effect.
            fallbacks.forEach(
                    each -> add(origins, each.name(), atStart.get(each.name()), Setting.STATIC_BROKER_CONFIG));
            fallbacks.forEach(each -> add(origins, each.name(), each.defaultValue(), Setting.DEFAULT));
        }
        return origins;
    }

    private Map<String, String> own(int broker) {
        return perBroker.getOrDefault(broker, Map.of());
    }

    private static void add(List<Setting.Origin> origins, String name, @Nullable String value, byte source) {
        if (value != null) {
            origins.add(new Setting.Origin(name, value, source));
        }
    }
}

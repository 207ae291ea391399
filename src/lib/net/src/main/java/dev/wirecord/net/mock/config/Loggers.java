package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.ApiErrorException;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.MockRequestContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The broker loggers. The mock has no configurable ones. */
public final class Loggers implements Configured {

    private static final ConfigDefinitions NONE = new ConfigDefinitions(List.of());

    private final Cluster cluster;

    /** Creates the logger resources of a cluster. */
    public Loggers(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public ResourceType type() {
        return ResourceType.BROKER_LOGGER;
    }

    @Override
    public ConfigDefinitions definitions() {
        return NONE;
    }

    @Override
    public Collection<String> names() {
        return cluster.brokers().stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, String> values(String name, MockRequestContext context) {
        if (!name.equals(String.valueOf(context.broker()))) {
            throw new ApiErrorException(
                    KafkaError.INVALID_REQUEST,
                    "broker id must be that of the receiving broker, " + context.broker() + ", but was \"" + name
                            + "\"");
        }
        return Map.of();
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, MockRequestContext context) {
        values(name, context);
        NONE.require(values);
    }
}

package dev.wirecord.net.mock.config;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Cluster;
import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The broker loggers. The mock has no configurable ones. */
public final class Loggers implements Configured {

    private static final Options NONE = new Options(List.of());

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
    public Options options() {
        return NONE;
    }

    @Override
    public Collection<String> names() {
        return cluster.brokers().stream().map(String::valueOf).toList();
    }

    @Override
    public Map<String, String> values(String name, Caller caller) {
        if (!name.equals(String.valueOf(caller.broker()))) {
            throw new Refusal(
                    KafkaError.INVALID_REQUEST,
                    "broker id must be that of the receiving broker, " + caller.broker() + ", but was \"" + name
                            + "\"");
        }
        return Map.of();
    }

    @Override
    public void configure(String name, Map<String, String> values, boolean isTrial, Caller caller) {
        values(name, caller);
        NONE.require(values);
    }
}

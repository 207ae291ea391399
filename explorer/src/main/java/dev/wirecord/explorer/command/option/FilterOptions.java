package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.inspect.ExchangeFilter;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options that select exchanges by broker, topic and group. {@code mock} lacks them, because its --topic creates topics. */
public final class FilterOptions {

    @Option(
            names = "--broker",
            paramLabel = "BROKER",
            description =
                    "Show only requests to this broker: HOST, HOST:PORT, or a node id that a Metadata response has"
                            + " revealed. Repeatable.")
    private List<String> brokers = List.of();

    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "Show only requests for this topic, by name or id. Repeatable.")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "ID", description = "Show only requests for this group. Repeatable.")
    private List<String> groups = List.of();

    /** Returns the values of --topic. */
    public List<String> topics() {
        return topics;
    }

    ExchangeFilter filter(Set<Integer> apiKeys) {
        return new ExchangeFilter(apiKeys, Set.copyOf(brokers), Set.copyOf(topics), Set.copyOf(groups));
    }
}

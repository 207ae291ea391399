package dev.wirecord.explorer.command.option;

import dev.wirecord.explorer.inspect.ExchangeFilter;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select exchanges by broker, topic, group, client, outcome and latency. {@code mock} lacks them, because its --topic creates topics. */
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

    @Option(
            names = "--client",
            paramLabel = "CLIENT",
            description = "Show only requests from this client: a client id, HOST or HOST:PORT. Repeatable.")
    private List<String> clients = List.of();

    @Option(names = "--errors", description = "Show only requests with an error code or without their response.")
    private boolean errors;

    @Option(
            names = "--min-latency",
            paramLabel = "MS",
            converter = Millis.class,
            description = "Show only requests that waited at least MS milliseconds, with or without a response."
                    + " For a request without a response, the wait time is known only in packet captures.")
    private Duration minLatency = Duration.ZERO;

    static final class Millis implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String value) {
            if (!value.matches("\\d{1,18}")) {
                throw new TypeConversionException("must be a non-negative number of milliseconds, but was " + value);
            }
            return Duration.ofMillis(Long.parseLong(value));
        }
    }

    /** Returns the values of --topic. */
    public List<String> topics() {
        return topics;
    }

    ExchangeFilter filter(Set<Integer> apiKeys) {
        return new ExchangeFilter(
                apiKeys,
                Set.copyOf(brokers),
                Set.copyOf(topics),
                Set.copyOf(groups),
                Set.copyOf(clients),
                errors,
                minLatency);
    }
}

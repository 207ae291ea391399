package dev.wirecord.explorer.summary;

import dev.wirecord.explorer.findings.Diagnosis;
import dev.wirecord.explorer.findings.ErrorRow;
import dev.wirecord.explorer.inspect.BrokerName;
import dev.wirecord.explorer.inspect.ClientSoftware;
import dev.wirecord.explorer.inspect.EventLog;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a capture or recording. Strings are not escaped.
 *
 * @param diagnosis the findings
 * @param totals the overall counts
 * @param errors the number of responses with each error, by name
 * @param errorRows the errors with their clients, topics and groups; routine ones come last
 * @param incomplete the number of exchanges with each problem, or with each reason for a missing response
 * @param clients the clients; those that use removed API versions come first
 * @param latencies the percentiles, by category, API and broker
 * @param groups the groups, by id
 * @param events the connection events
 * @param warnings sentences about what the file or this summary lacks
 */
public record Summary(
        Diagnosis diagnosis,
        Totals totals,
        SortedMap<String, Long> errors,
        List<ErrorRow> errorRows,
        SortedMap<String, Long> incomplete,
        List<Client> clients,
        List<Latency> latencies,
        List<Group> groups,
        EventLog events,
        List<String> warnings) {

    /**
     * The overall counts.
     *
     * @param start the time of the first request; null without requests
     * @param end when the last exchange ended, or the last wait for a response or a connection; null without requests
     * @param requests the number of requests
     * @param withErrors the number of responses with errors
     * @param withoutResponse the number of requests that expect a response and have none
     */
    public record Totals(
            @Nullable Instant start, @Nullable Instant end, long requests, long withErrors, long withoutResponse) {}

    /**
     * The connections that share a client id, a host and a client library.
     *
     * @param clientId the client id
     * @param host the host
     * @param software the client library
     * @param requests the number of requests
     * @param removedVersions the API versions it used that Kafka 4 no longer accepts
     */
    public record Client(
            String clientId,
            String host,
            ClientSoftware software,
            long requests,
            List<RemovedVersion> removedVersions) {}

    /**
     * An API version that Kafka 4 no longer accepts.
     *
     * @param api the API name
     * @param version the version that the client used
     * @param minVersion the lowest version that Kafka 4 accepts; -1 if it removed the API
     * @param requests the number of requests in this version
     */
    public record RemovedVersion(String api, int version, int minVersion, long requests) {}

    /** The categories of responses, whose latencies would distort each other's percentiles. */
    public enum Category {
        /** The broker responded as soon as it could. */
        NORMAL,
        /** The broker may have waited for records or for other group members. */
        LONG_POLL,
        /** The response has a positive throttle time. */
        THROTTLED
    }

    /**
     * The latency percentiles of one API at one broker, in microseconds.
     *
     * @param category the category of the responses
     * @param api the API name
     * @param broker the broker
     * @param count the number of responses
     * @param p50 the median
     * @param p95 the 95th percentile
     * @param p99 the 99th percentile
     * @param max the exact maximum
     * @param maxThrottleMs the highest throttle time in these responses
     */
    public record Latency(
            Category category,
            String api,
            BrokerName broker,
            long count,
            long p50,
            long p95,
            long p99,
            long max,
            long maxThrottleMs) {}

    /**
     * A group and its rebalances.
     *
     * @param id the group id
     * @param type {@code classic}, {@code consumer}, {@code share} or {@code streams}
     * @param rebalanceCount the number of rebalances, which exceeds the list's size if earlier ones were dropped
     * @param rebalances the latest rebalances, in order
     */
    public record Group(String id, String type, long rebalanceCount, List<Rebalance> rebalances) {}
}

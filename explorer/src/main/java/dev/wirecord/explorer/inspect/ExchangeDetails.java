package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.KafkaError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The properties of an exchange that listings, summaries and pages show. It holds no frames and no secrets.
 *
 * @param time when the request arrived
 * @param client the client's address
 * @param clientId the client id; empty if it is null or redacted
 * @param software the client library of the connection
 * @param broker the broker
 * @param api the API name, {@code API <key>} if it is unknown, or {@code SASL token}
 * @param apiKey the API key; -1 for a SASL token
 * @param version the API version; -1 for a SASL token
 * @param requestBytes the request's size on the wire, with its size prefix
 * @param responseBytes the response's size on the wire; empty without a response
 * @param latency the time from request to response; empty without a response
 * @param errors the errors in the response
 * @param topics the topic names, or ids in base64 where the name is unknown
 * @param groups the group ids
 * @param outcome how the exchange ended
 * @param problems what could not be decoded
 */
public record ExchangeDetails(
        Instant time,
        String client,
        String clientId,
        ClientSoftware software,
        BrokerName broker,
        String api,
        int apiKey,
        int version,
        int requestBytes,
        Optional<Integer> responseBytes,
        Optional<Duration> latency,
        List<KafkaError> errors,
        List<String> topics,
        List<String> groups,
        ExchangeOutcome outcome,
        List<Problem> problems) {

    /** Returns the API and version, as in {@code Produce v9}. */
    public String apiVersion() {
        return version < 0 ? api : api + " v" + version;
    }

    /** Returns the problems and the reason for a missing response, as lower-case phrases. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        for (Problem problem : problems) {
            remarks.add(problem.message());
        }
        if (!outcome.reason().isEmpty()) {
            remarks.add(outcome.reason());
        }
        return remarks;
    }
}

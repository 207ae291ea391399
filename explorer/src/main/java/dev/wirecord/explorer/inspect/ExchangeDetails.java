package dev.wirecord.explorer.inspect;

import dev.wirecord.conversation.KafkaError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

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
 * @param waitTime how long a request without a response was in flight; zero if that is unknown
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
        Duration waitTime,
        List<KafkaError> errors,
        List<String> topics,
        List<String> groups,
        ExchangeOutcome outcome,
        List<Problem> problems) {

    /** Shorter waits are not remarked on: they are normal when a client closes or the capture ends. */
    private static final Duration NOTABLE_WAIT = Duration.ofSeconds(1);

    /** Returns whether the response has an error code or is missing. */
    public boolean isFailure() {
        return !errors.isEmpty() || outcome.lacksResponse();
    }

    /** Returns the latency, or else how long the request is known to have waited for its response. */
    public Duration timeInFlight() {
        return latency.orElse(waitTime);
    }

    /** Returns why there is no response, and after how long; an empty string if there is one or the reason is unknown. */
    public String outcomeText() {
        return waitTime.compareTo(NOTABLE_WAIT) < 0
                ? outcome.reason()
                : String.format(
                        Locale.ROOT,
                        "%s after %,.1f s",
                        outcome.reason(),
                        TimeUnit.MILLISECONDS.convert(waitTime) / 1e3);
    }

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
            remarks.add(outcomeText());
        }
        return remarks;
    }
}

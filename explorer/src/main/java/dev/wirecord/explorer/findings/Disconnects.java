package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.findings.SupportedVersions.Mismatch;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.ExchangeOutcome;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the requests that a broker rejects by closing the connection: without authentication, malformed, too large, of an unsupported
 * version, or with acks=0. Also finds the responses that never arrive in full.
 *
 * <p>With {@code acks=0}, a close or reset is the broker's only way to reject records, and a shutdown looks the same.
 * The finding needs a capture. It names the connection's last such request, although an earlier one may be the cause.
 * It is omitted if the broker responded to a later request.
 */
final class Disconnects {

    private static final int MAX_CONNECTIONS = 20_000;
    private static final int MAX_PENDING = 100;

    /** A recording does not show who closed a connection, so only repetition points to the broker. */
    private static final int MIN_RECORDED_REJECTIONS = 3;

    /** A client that shuts down also abandons a response, so only repetition points to the response. */
    private static final int MIN_INCOMPLETE_RESPONSES = 3;

    /** A rejected request that fits into the socket buffers is sent in full. Below this size, its size is unlikely to be the reason. */
    private static final int LARGE_REQUEST_BYTES = 64 << 10;

    /** A later disconnect is more likely an idle timeout or a shutdown than a rejection. */
    private static final Duration MAX_ACKS_ZERO_DELAY = Duration.ofSeconds(1);

    private record AcksZeroRequest(ExchangeDetails details, String disconnect) {}

    private final SupportedVersions versions = new SupportedVersions();
    private final Tallies<Mismatch> unsupportedVersions;
    private final Tallies<String> acksZero;
    private final Tallies<ClientName> incompleteResponses;
    private final Tallies<String> unauthenticated;
    private final Tallies<String> removedVersions;
    private final Tallies<String> malformed;
    private final Tallies<String> others;

    /** The connections that have had no response except to ApiVersions. */
    private final LruMap<ConnectionKey, Boolean> starting = new LruMap<>(MAX_CONNECTIONS);

    /** The connections that have used SASL. Java clients repeat ApiVersions after authentication. */
    private final LruMap<ConnectionKey, Boolean> authenticated = new LruMap<>(MAX_CONNECTIONS);

    /** The broker addresses that have served a connection without SASL. */
    private final LruMap<String, Boolean> open = new LruMap<>(MAX_CONNECTIONS);

    /** The size of the largest request that each broker address responded to. */
    private final LruMap<String, Integer> largestServed = new LruMap<>(MAX_CONNECTIONS);

    /** The API key of each connection's last complete response. */
    private final LruMap<ConnectionKey, Integer> lastServed = new LruMap<>(MAX_CONNECTIONS);

    /** The disconnects inside a frame whose exchange is still to come. */
    private final LruMap<ConnectionKey, ConnectionEvent> insideRequests = new LruMap<>(MAX_PENDING);

    private final LruMap<ConnectionKey, ConnectionEvent> insideResponses = new LruMap<>(MAX_PENDING);

    /** The last Produce request with acks=0 of each connection, if the filters select it. */
    private final LruMap<ConnectionKey, AcksZeroRequest> lastAcksZero = new LruMap<>(MAX_CONNECTIONS);

    /** The broker addresses that rejected an unauthenticated request whose version could not be checked. */
    private final LruMap<String, Boolean> uncheckedVersions = new LruMap<>(MAX_CONNECTIONS);

    private boolean isRecording;

    Disconnects(Coverage coverage) {
        unsupportedVersions = new Tallies<>(coverage);
        acksZero = new Tallies<>(coverage);
        incompleteResponses = new Tallies<>(coverage);
        unauthenticated = new Tallies<>(coverage);
        removedVersions = new Tallies<>(coverage);
        malformed = new Tallies<>(coverage);
        others = new Tallies<>(coverage);
    }

    static boolean isByBroker(ExchangeDetails details) {
        return details.outcome() == ExchangeOutcome.CLOSED_BY_BROKER
                || details.outcome() == ExchangeOutcome.RESET_BY_BROKER;
    }

    void add(ConnectionEvent event) {
        ConnectionKey connection = new ConnectionKey(event.client(), event.broker());
        if (event.kind().equals("CLOSED_INSIDE_REQUEST")) {
            insideRequests.put(connection, event);
        } else if (event.kind().equals("CLOSED_INSIDE_RESPONSE")) {
            insideResponses.put(connection, event);
        }
    }

    void addAcksZeroDisconnect(ConnectionEvent event) {
        ConnectionKey connection = new ConnectionKey(event.client(), event.broker());
        AcksZeroRequest request = lastAcksZero.remove(connection);
        if (event.waitTime().compareTo(MAX_ACKS_ZERO_DELAY) > 0) {
            return;
        }
        // This explains the disconnect, so the in-flight requests are no evidence of missing SASL.
        starting.remove(connection);
        if (request != null) {
            Mismatch mismatch = versions.mismatch(request.details());
            Tally tally = mismatch == null ? acksZero.of(event.broker()) : unsupportedVersions.of(mismatch);
            tally.add(request.details(), request.disconnect(), Duration.ZERO);
            tally.addNames(request.details().topics(), List.of());
        }
    }

    /** Notes in an exchange that a disconnect, and not the capture, truncated one of its frames. */
    void link(DecodedExchange exchange) {
        for (Problem problem : exchange.details().problems()) {
            ConnectionEvent event = switch (problem.kind()) {
                case TRUNCATED_RESPONSE -> insideResponses.remove(exchange.connection());
                case TRUNCATED_REQUEST -> {
                    ConnectionEvent inside = insideRequests.remove(exchange.connection());
                    yield exchange.details().latency().isEmpty() ? inside : null;
                }
                default -> null;
            };
            if (event != null) {
                exchange.setDisconnect(event.message());
            }
        }
    }

    /** Adds an exchange; {@code isExplained} if another finding covers its missing response. */
    void add(DecodedExchange exchange, boolean isExplained) {
        ExchangeDetails details = exchange.details();
        String broker = details.broker().address();
        boolean isFirst = isFirstWithoutSasl(exchange) && details.requestBytes() < LARGE_REQUEST_BYTES;
        if (details.latency().isPresent()) {
            addResponse(exchange);
            versions.add(exchange);
        } else if (details.outcome() == ExchangeOutcome.NO_RESPONSE_EXPECTED) {
            rememberAcksZero(exchange);
        }
        if (details.problems().stream()
                .anyMatch(problem -> problem.kind() == Problem.Kind.MALFORMED_REQUEST
                        || problem.kind() == Problem.Kind.MALFORMED_RESPONSE)) {
            malformed.add(broker, exchange, Duration.ZERO);
        } else if (isByBroker(details) && !isExplained) {
            if (exchange.decoder().isOlder()) {
                removedVersions.add(broker, exchange, Duration.ZERO);
            } else {
                addRejected(exchange, isFirst);
            }
        } else if (isFirst && details.outcome() == ExchangeOutcome.NO_RESPONSE) {
            isRecording = true;
            addRejected(exchange, isFirst);
        }
    }

    private void rememberAcksZero(DecodedExchange exchange) {
        if (exchange.isSelected()) {
            lastAcksZero.put(exchange.connection(), new AcksZeroRequest(exchange.details(), exchange.disconnect()));
        } else {
            lastAcksZero.remove(exchange.connection());
        }
    }

    private void addRejected(DecodedExchange exchange, boolean isFirst) {
        ExchangeDetails details = exchange.details();
        String broker = details.broker().address();
        Mismatch mismatch = versions.mismatch(details);
        if (mismatch != null) {
            // The requests that were pipelined behind it are no evidence of missing SASL either.
            starting.remove(exchange.connection());
            unsupportedVersions.add(mismatch, exchange, Duration.ZERO);
        } else if (isFirst) {
            unauthenticated.add(broker, exchange, Duration.ZERO);
            if (!versions.isKnown(details)) {
                uncheckedVersions.put(broker, true);
            }
        } else {
            others.add(broker, exchange, Duration.ZERO);
        }
    }

    private void addResponse(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        largestServed.put(
                details.broker().address(),
                Math.max(largestServed(details.broker().address()), details.requestBytes()));
        if (exchange.disconnect().isEmpty()) {
            lastServed.put(exchange.connection(), details.apiKey());
        } else if (!Objects.equals(lastServed.remove(exchange.connection()), details.apiKey())) {
            // A consumer that shuts down has received other fetches before. One that reconnects fails at the first.
            incompleteResponses.add(ClientName.of(details), exchange, Duration.ZERO);
        }
    }

    private int largestServed(String broker) {
        return Objects.requireNonNullElse(largestServed.get(broker), 0);
    }

    /** Returns whether a request follows ApiVersions without authentication, and without a response to any other request. */
    private boolean isFirstWithoutSasl(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        ConnectionKey connection = exchange.connection();
        if (details.apiKey() == ApiKeys.SASL_HANDSHAKE || details.apiKey() == ApiKeys.SASL_AUTHENTICATE) {
            starting.remove(connection);
            authenticated.put(connection, true);
        } else if (details.apiKey() == ApiKeys.API_VERSIONS) {
            if (details.latency().isPresent() && authenticated.get(connection) == null) {
                starting.put(connection, true);
            }
        } else if (details.latency().isEmpty()) {
            return starting.get(connection) != null;
        } else if (starting.remove(connection) != null) {
            open.put(details.broker().address(), true);
        }
        return false;
    }

    void report(List<Finding> findings) {
        unsupportedVersions
                .byKey()
                .forEach((mismatch, tally) -> findings.add(new Finding(
                        Finding.Kind.DISCONNECTED,
                        closedMessage(tally, mismatch.detail()),
                        mismatch.advice(),
                        tally,
                        Evidence.of(tally))));
        acksZero.byKey()
                .values()
                .forEach(tally -> findings.add(new Finding(
                        Finding.Kind.DISCONNECTED,
                        closedMessage(tally, ", sent with acks=0"),
                        "With acks=0, a broker rejects records by closing the connection, and the producer reports no error."
                                + " Set acks=1 to see the error. A broker shutdown looks the same.",
                        tally,
                        Evidence.of(tally))));
        unauthenticated.byKey().forEach((broker, tally) -> {
            if (open.get(broker) == null && (!isRecording || tally.count() >= MIN_RECORDED_REJECTIONS)) {
                findings.add(closed(
                        Finding.Kind.SASL_MISMATCH,
                        tally,
                        ", sent without SASL authentication",
                        "The listener probably requires SASL: set the client's security.protocol, sasl.mechanism and credentials."
                                + (uncheckedVersions.get(broker) == null
                                        ? ""
                                        : " Otherwise check that the broker supports this API version.")));
            } else if (!isRecording) {
                others.of(broker).addAll(tally);
            }
        });
        for (Tally tally : removedVersions.byKey().values()) {
            findings.add(
                    closed(
                            Finding.Kind.DISCONNECTED,
                            tally,
                            ", in a version that Kafka 4 removed",
                            "Upgrade the client if the broker runs Kafka 4. Otherwise check whether the listener requires SASL."));
        }
        others.byKey().forEach((broker, tally) -> findings.add(closedForOtherReason(broker, tally)));
        reportWithoutExchange(findings);
        for (Tally tally : incompleteResponses.byKey().values()) {
            if (tally.count() >= MIN_INCOMPLETE_RESPONSES) {
                findings.add(new Finding(
                        Finding.Kind.DISCONNECTED,
                        "Connection closed inside the response from " + tally.where() + " to " + tally.requests() + "."
                                + tally.quotes(),
                        "Check the response size limit and request timeout of the client and of any proxy, such as receive.message.max.bytes and request.timeout.ms.",
                        tally,
                        Evidence.of(tally)));
            }
        }
        for (Tally tally : malformed.byKey().values()) {
            findings.add(new Finding(
                    Finding.Kind.MALFORMED_MESSAGE,
                    "Malformed request or response at " + tally.where() + ": " + tally.requests() + ".",
                    "The decoded messages show the invalid field.",
                    tally,
                    Evidence.of(tally).trees()));
        }
    }

    /** Adds the requests that have no exchange, because they exceed the reader's frame limit. That is also the brokers' default. */
    private void reportWithoutExchange(List<Finding> findings) {
        Map<String, List<ConnectionEvent>> byBroker = insideRequests.values().stream()
                .filter(ConnectionEvent::isInterruptedByBroker)
                .collect(Collectors.groupingBy(ConnectionEvent::broker, TreeMap::new, Collectors.toList()));
        for (List<ConnectionEvent> events : byBroker.values()) {
            Tally tally = new Tally();
            events.forEach(tally::add);
            findings.add(new Finding(
                    Finding.Kind.DISCONNECTED,
                    "Connection closed by " + tally.where() + " inside a request from " + tally.who()
                            + ". Incomplete frame: " + events.get(0).message() + ".",
                    "Compare the size with socket.request.max.bytes and the limit of any proxy.",
                    tally,
                    new Evidence().brokers(tally).errors()));
        }
    }

    private Finding closedForOtherReason(String broker, Tally tally) {
        boolean isLarge = tally.maxRequestBytes() >= LARGE_REQUEST_BYTES || tally.hasDisconnect();
        return closed(
                Finding.Kind.DISCONNECTED,
                tally,
                isLarge ? ", of up to " + Phrases.count(tally.maxRequestBytes(), "byte") : "",
                isLarge && tally.maxRequestBytes() > largestServed(broker)
                        ? "The broker responded to no request of this size: compare it with socket.request.max.bytes and the limit of any proxy."
                        : "Check the broker's log for a shutdown, missing or expired SASL authentication, an unsupported API version, or an invalid request.");
    }

    private static String closedMessage(Tally tally, String detail) {
        return "Connection closed by " + tally.where() + " on " + tally.requests() + detail + "." + tally.quotes();
    }

    private static Finding closed(Finding.Kind kind, Tally tally, String detail, String advice) {
        return new Finding(
                kind,
                closedMessage(tally, detail),
                advice,
                tally,
                Evidence.of(tally).errors());
    }
}

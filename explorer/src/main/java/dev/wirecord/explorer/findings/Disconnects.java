package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.ExchangeOutcome;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.Problem;
import java.time.Duration;
import java.util.List;

/** Finds the requests that a broker rejects by closing the connection: without authentication, malformed, or of a removed version. */
final class Disconnects {

    private static final int MAX_CONNECTIONS = 20_000;

    /** A recording does not show who closed a connection, so only repetition points to the broker. */
    private static final int MIN_RECORDED_REJECTIONS = 3;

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

    private boolean isRecording;

    Disconnects(Coverage coverage) {
        unauthenticated = new Tallies<>(coverage);
        removedVersions = new Tallies<>(coverage);
        malformed = new Tallies<>(coverage);
        others = new Tallies<>(coverage);
    }

    static boolean isByBroker(ExchangeDetails details) {
        return details.outcome() == ExchangeOutcome.CLOSED_BY_BROKER
                || details.outcome() == ExchangeOutcome.RESET_BY_BROKER;
    }

    /** Adds an exchange; {@code isExplained} if another finding covers its missing response. */
    void add(DecodedExchange exchange, boolean isExplained) {
        ExchangeDetails details = exchange.details();
        String broker = details.broker().address();
        boolean isFirst = isFirstWithoutSasl(exchange);
        if (details.problems().stream()
                .anyMatch(problem -> problem.kind() == Problem.Kind.MALFORMED_REQUEST
                        || problem.kind() == Problem.Kind.MALFORMED_RESPONSE)) {
            malformed.add(broker, exchange, Duration.ZERO);
        } else if (isByBroker(details) && !isExplained) {
            Tallies<String> cause = exchange.decoder().isOlder() ? removedVersions : isFirst ? unauthenticated : others;
            cause.add(broker, exchange, Duration.ZERO);
        } else if (isFirst && details.outcome() == ExchangeOutcome.NO_RESPONSE) {
            isRecording = true;
            unauthenticated.add(broker, exchange, Duration.ZERO);
        }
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
        unauthenticated.byKey().forEach((broker, tally) -> {
            if (open.get(broker) == null && (!isRecording || tally.count() >= MIN_RECORDED_REJECTIONS)) {
                findings.add(
                        closed(
                                Finding.Kind.SASL_MISMATCH,
                                tally,
                                ", sent without SASL authentication",
                                "The listener probably requires SASL: set the client's security.protocol, sasl.mechanism and credentials."));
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
        for (Tally tally : others.byKey().values()) {
            findings.add(
                    closed(
                            Finding.Kind.DISCONNECTED,
                            tally,
                            "",
                            "Check the broker's log for a shutdown, missing or expired SASL authentication, or an invalid request."));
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

    private static Finding closed(Finding.Kind kind, Tally tally, String detail, String advice) {
        return new Finding(
                kind,
                "Connection closed by " + tally.where() + " on " + tally.requests() + detail + ".",
                advice,
                tally,
                Evidence.of(tally).errors());
    }
}

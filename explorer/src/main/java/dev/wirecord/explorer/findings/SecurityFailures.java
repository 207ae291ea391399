package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.inspect.ConnectionEvent;
import dev.wirecord.explorer.inspect.ConnectionKey;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import dev.wirecord.explorer.inspect.NameText;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds failed TLS handshakes and SASL errors. {@link Disconnects} finds the clients that omit SASL. */
final class SecurityFailures {

    private static final int MAX_CONNECTIONS = 20_000;
    private static final String NO_TLS =
            "The listener probably does not use TLS: check the client's port and security.protocol.";

    /** {@code action} completes a sentence between the client and the broker. */
    private record Failure(Finding.Kind kind, String broker, String action, String advice) {}

    private final Tallies<Failure> failures;

    /** The connections whose plaintext request got a TLS response. The event precedes the exchange, which has the client id. */
    private final LruMap<ConnectionKey, Failure> plaintext = new LruMap<>(MAX_CONNECTIONS);

    SecurityFailures(Coverage coverage) {
        failures = new Tallies<>(coverage);
    }

    void add(ConnectionEvent event) {
        Failure failure = switch (event.kind()) {
            case "TLS_RESPONSE" ->
                new Failure(
                        Finding.Kind.TLS_MISMATCH,
                        event.broker(),
                        "sent plaintext to the TLS listener",
                        "Set the client's security.protocol to SSL or SASL_SSL.");
            case "TLS_HANDSHAKE_CLOSED" ->
                new Failure(
                        Finding.Kind.TLS_MISMATCH, event.broker(), "got no response to the TLS handshake from", NO_TLS);
            case "TLS_ALERT" ->
                new Failure(
                        Finding.Kind.TLS_ALERT,
                        event.broker(),
                        "failed the TLS handshake with",
                        event.message() + ": check the certificates, trust stores and enabled protocols.");
            default -> null;
        };
        if (failure != null) {
            failures.of(failure).add(event);
            if (event.kind().equals("TLS_RESPONSE")) {
                plaintext.put(new ConnectionKey(event.client(), event.broker()), failure);
            }
        }
    }

    /** Adds an exchange, and returns whether TLS or SASL explains its failure. */
    boolean add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        Failure tls = details.outcome().lacksResponse() ? plaintext.get(exchange.connection()) : null;
        if (tls != null) {
            Tally request = new Tally();
            request.add(exchange, Duration.ZERO);
            failures.of(tls).addContext(request);
            return true;
        }
        Failure sasl = details.isFailure() ? saslFailure(exchange) : null;
        if (sasl != null && exchange.isSelected()) {
            failures.add(sasl, exchange, Duration.ZERO);
            details.errors().forEach(failures.of(sasl)::addError);
            failures.of(sasl).addErrorMessage(Results.message(exchange.response(), "ErrorCode"));
        }
        return sasl != null;
    }

    private static @Nullable Failure saslFailure(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        String broker = details.broker().address();
        if (details.apiKey() == ApiKeys.SASL_HANDSHAKE && details.errors().contains(KafkaError.ILLEGAL_SASL_STATE)) {
            return new Failure(
                    Finding.Kind.SASL_MISMATCH,
                    broker,
                    "started SASL and got ILLEGAL_SASL_STATE from",
                    "The listener does not use SASL: check the client's port and security.protocol.");
        }
        if (details.apiKey() == ApiKeys.SASL_HANDSHAKE
                && details.errors().contains(KafkaError.UNSUPPORTED_SASL_MECHANISM)) {
            String offered = exchange.response().get("Mechanisms") instanceof List<?> names && !names.isEmpty()
                    ? names.stream()
                            .map(name -> NameText.of(String.valueOf(name)))
                            .collect(Collectors.joining(", "))
                    : "none";
            String requested = NameText.of(NameText.abbreviate(Fields.string(exchange.request(), "Mechanism")));
            return new Failure(
                    Finding.Kind.SASL_MISMATCH,
                    broker,
                    "requested the SASL mechanism " + requested + ", which is not enabled on",
                    "Set sasl.mechanism to one that the listener offers: " + NameText.abbreviate(offered) + ".");
        }
        // After SaslHandshake v0, tokens have no error code, so the broker closes the connection instead.
        if (details.errors().contains(KafkaError.SASL_AUTHENTICATION_FAILED)
                || (exchange.exchange().isToken() && Disconnects.isByBroker(details))) {
            return new Failure(
                    Finding.Kind.AUTHENTICATION_FAILED, broker, "was rejected by", "Check the client's credentials.");
        }
        return null;
    }

    private static String problem(Finding.Kind kind) {
        return switch (kind) {
            case TLS_MISMATCH -> "TLS mismatch";
            case TLS_ALERT -> "TLS alert";
            case SASL_MISMATCH -> "SASL mismatch";
            default -> "Authentication failed";
        };
    }

    void report(List<Finding> findings) {
        // OpenSSL also sends an alert when a plaintext listener closes the connection.
        Set<String> mismatched = failures.byKey().keySet().stream()
                .filter(failure -> failure.advice().equals(NO_TLS))
                .map(Failure::broker)
                .collect(Collectors.toSet());
        failures.byKey()
                .keySet()
                .removeIf(failure -> failure.kind() == Finding.Kind.TLS_ALERT && mismatched.contains(failure.broker()));
        failures.byKey()
                .forEach((failure, tally) -> findings.add(new Finding(
                        failure.kind(),
                        problem(failure.kind()) + ": " + tally.who() + " " + failure.action() + " " + tally.where()
                                + ", on " + Phrases.count(tally.count(), "connection") + "." + tally.quotes(),
                        failure.advice(),
                        tally,
                        Evidence.of(tally).errors())));
    }
}

package dev.wirecord.net;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ErrorCodes;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.ExchangeLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A request and what the client was answered. Both are decoded when they are asked for. Secrets are hidden, and so are the
 * values of records, unless they are asked for with {@link #withRecordValues}.
 *
 * @param <Q> the record of the request
 * @param <R> the record of its response
 */
public final class RecordedExchange<Q, R> {

    private final Exchange exchange;
    private final CodecRegistry registry;
    private final Redactor redactor;
    private final ExchangeLog log;

    RecordedExchange(Exchange exchange, CodecRegistry registry, Redactor redactor, ExchangeLog log) {
        this.log = log;
        this.exchange = exchange;
        this.registry = registry;
        this.redactor = redactor;
    }

    /** The API, its version and the request's number. */
    public RequestId id() {
        return exchange.id();
    }

    /** The address of the client. */
    public String client() {
        return exchange.client();
    }

    /** When the request arrived. */
    public Instant time() {
        return exchange.time();
    }

    /** How long it took from the request to its answer; empty without an answer. */
    public Optional<Duration> latency() {
        log.awaitWrite(exchange);
        return exchange.latency();
    }

    /**
     * The request.
     *
     * @throws dev.wirecord.error.KafkaCodecException when it cannot be read
     * @throws IllegalStateException for a token of SASL, which is no request
     */
    @SuppressWarnings("unchecked") // an exchange is found by the record of its request
    public Q request() {
        if (exchange.isToken()) {
            throw new IllegalStateException("This exchange is a raw SASL token and has no request body.");
        }
        return (Q) frames().decodeRequest(redactor.request(exchange)).body();
    }

    /**
     * The response.
     *
     * @return nothing when the client got none, because the connection broke, or it wanted none
     * @throws dev.wirecord.error.KafkaCodecException when it cannot be read
     */
    @SuppressWarnings("unchecked") // the response has the API key of the request
    public Optional<R> response() {
        log.awaitWrite(exchange);
        return exchange.isToken()
                ? Optional.empty()
                : redactor.answer(exchange)
                        .map(frame -> (R) frames().decodeResponse(frame, id().apiKey(), id().apiVersion())
                                .body());
    }

    /** The errors that the client was told of, those of single partitions and the like included. */
    public Set<KafkaError> errors() {
        log.awaitWrite(exchange);
        return ErrorCodes.in(registry, exchange);
    }

    /** The same exchange with what its records say. */
    public RecordedExchange<Q, R> withRecordValues() {
        return new RecordedExchange<>(exchange, registry, redactor.withRecordValues(), log);
    }

    private Frames frames() {
        return new Frames(registry, ReadProfile.KAFKA, Catalog.LIMITS);
    }

    /** The name of the API; its number when the registry does not have it. */
    String api() {
        int apiKey = id().apiKey();
        return exchange.isToken()
                ? "SASL token"
                : registry.api(apiKey).map(api -> api.name()).orElse("API " + apiKey);
    }

    /** One line, such as {@code "Produce v13 from 127.0.0.1:50112: NOT_LEADER_OR_FOLLOWER after 3 ms"}. */
    @Override
    public String toString() {
        String description = api() + (exchange.isToken() ? "" : " v" + id().apiVersion()) + " from " + client();
        String errors = errors().isEmpty()
                ? "responded"
                : String.join(", ", errors().stream().map(KafkaError::name).toList());
        return latency()
                .map(latency -> description + ": " + errors + " after " + latency.toMillis() + " ms")
                .orElse(description + ": no response");
    }
}

package dev.wirecord.explorer.conversation;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.ExchangeInspector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The basic properties of an exchange. {@link ExchangeDetails} adds those that depend on earlier traffic.
 *
 * @param time when the request arrived
 * @param client the client's address
 * @param clientId the client id; empty if it is null or redacted
 * @param api the API name, or its key if it is unknown
 * @param apiKey the API key; -1 for a SASL token
 * @param version the API version; -1 for a SASL token
 * @param requestBytes the request's size with its size prefix
 * @param responseBytes the response's size with its size prefix; empty without a response
 * @param latency the time from request to response; empty without a response
 * @param errors the errors in the response
 */
public record ExchangeFacts(
        Instant time,
        String client,
        String clientId,
        String api,
        int apiKey,
        int version,
        int requestBytes,
        Optional<Integer> responseBytes,
        Optional<Duration> latency,
        List<KafkaError> errors) {

    /** Returns the properties of an exchange, whose API need not be in the registry. */
    public static ExchangeFacts of(CodecRegistry registry, Exchange exchange) {
        return of(new ExchangeInspector(registry).inspect(exchange));
    }

    /** Returns the basic properties of an exchange that has already been inspected. */
    public static ExchangeFacts of(ExchangeDetails details) {
        return new ExchangeFacts(
                details.time(),
                details.client(),
                details.clientId(),
                details.api(),
                details.apiKey(),
                details.version(),
                details.requestBytes(),
                details.responseBytes(),
                details.latency(),
                details.errors());
    }
}

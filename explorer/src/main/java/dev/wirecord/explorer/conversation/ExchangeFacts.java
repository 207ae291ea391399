package dev.wirecord.explorer.conversation;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ErrorCodes;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.Redactor;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What is worth a line of an exchange.
 *
 * @param time when the request came
 * @param client the address of the client
 * @param clientId what the client calls itself; empty when it has no name
 * @param api the name of the API, or its key when nobody knows it
 * @param apiKey the key of the API; -1 for a token of SASL
 * @param version the version; -1 for a token of SASL
 * @param requestBytes the size of the request with its prefix
 * @param responseBytes the same of the response; empty without one
 * @param latency from the request to the response; empty without one
 * @param errors those that the client was told of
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

    /** Two asterisks, read as the length of a string. */
    private static final int MASKED_LENGTH = 0x2a2a;

    /** The facts of an exchange, whose API the registry may know. */
    public static ExchangeFacts of(CodecRegistry registry, Exchange exchange) {
        int apiKey = exchange.id().apiKey();
        String api = exchange.isToken()
                ? "SASL token"
                : registry.api(apiKey).map(Api::name).orElse("API " + apiKey);
        return new ExchangeFacts(
                exchange.time(),
                exchange.client(),
                clientId(new Redactor(registry).withRecordValues().request(exchange)),
                api,
                apiKey,
                exchange.id().apiVersion(),
                exchange.frame().remaining(),
                exchange.answer().map(ByteBuffer::remaining),
                exchange.latency(),
                List.copyOf(ErrorCodes.in(registry, exchange)));
    }

    /**
     * Reads the client id, which header versions 1 and 2 have at the same offset. It takes the redacted frame, because the client
     * id of a malformed request can contain its secrets.
     */
    private static String clientId(ByteBuffer redacted) {
        try {
            ByteReader in = ByteReader.viewOf(redacted, ReadProfile.STRICT, ReadLimits.DEFAULT)
                    .skip(Integer.BYTES);
            String name = RequestHeader.CODEC.read(in, 1).clientId();
            return name == null || name.length() == MASKED_LENGTH ? "" : name;
        } catch (MalformedMessageException e) {
            return "";
        }
    }
}

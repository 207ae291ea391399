package dev.wirecord.net.internal.server;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.SaslAuthenticateRequest;
import dev.wirecord.kafka.SaslHandshakeRequest;
import dev.wirecord.net.internal.Catalog;
import java.nio.ByteBuffer;
import java.util.Optional;

/** What a server answers to one client without a rule: which versions it has, and whether the client may log in. */
final class BuiltIns {

    private final OfferedVersions offered;
    private final ServerAuthenticator login;

    BuiltIns(OfferedVersions offered, ServerAuthenticator login) {
        this.offered = offered;
        this.login = login;
    }

    /** The frame of an answer; nothing for what only rules answer. */
    Optional<ByteBuffer> answer(Exchange exchange) {
        int apiKey = exchange.id().apiKey();
        if (apiKey == ApiKeys.API_VERSIONS) {
            int version = OfferedVersions.answerVersion(exchange.id());
            return Optional.of(encode(exchange, version, offered.response(exchange)));
        }
        if (!login.isRequired() || (apiKey != ApiKeys.SASL_HANDSHAKE && apiKey != ApiKeys.SASL_AUTHENTICATE)) {
            return Optional.empty();
        }
        Object request = exchange.request(Catalog.FRAMES).body();
        Object response = request instanceof SaslHandshakeRequest handshake
                ? login.begin(handshake, exchange.id().apiVersion())
                : login.proceed((SaslAuthenticateRequest) request);
        return Optional.of(encode(exchange, exchange.id().apiVersion(), response));
    }

    private static ByteBuffer encode(Exchange exchange, int version, Object response) {
        ResponseHeader header = new ResponseHeader(exchange.id().correlationId());
        return ByteBuffer.wrap(Catalog.FRAMES.encodeResponse(exchange.id().apiKey(), version, header, response));
    }
}

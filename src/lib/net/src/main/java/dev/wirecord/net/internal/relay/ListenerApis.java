package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a successful ApiVersions response says about SASL on a broker's listener.
 *
 * @param isKafka whether the APIs are those of Kafka 2.7 or later, which has SaslHandshake with or without SASL. The mock and
 *     servers have it only if they use it, and a probe would show in the exchanges that their tests check. They lack
 *     UpdateFeatures
 */
record ListenerApis(
        boolean isEmpty, boolean hasHandshake, boolean hasAuthenticate, boolean isKafka, SessionProof proof) {

    /** Reads a response frame, and returns empty if it is malformed or has an error. */
    static Optional<ListenerApis> decode(ByteBuffer frame, int version) {
        try {
            var offer = (ApiVersionsResponse) Catalog.LENIENT_FRAMES
                    .decodeResponse(frame.duplicate(), ApiKeys.API_VERSIONS, version)
                    .body();
            return offer.errorCode() == 0 ? Optional.of(of(offer)) : Optional.empty();
        } catch (KafkaCodecException e) {
            return Optional.empty();
        }
    }

    private static ListenerApis of(ApiVersionsResponse offer) {
        boolean hasHandshake = has(offer, ApiKeys.SASL_HANDSHAKE);
        return new ListenerApis(
                offer.apiKeys().isEmpty(),
                hasHandshake,
                has(offer, ApiKeys.SASL_AUTHENTICATE),
                hasHandshake && has(offer, ApiKeys.UPDATE_FEATURES),
                SessionProof.of(offer));
    }

    private static boolean has(ApiVersionsResponse offer, int apiKey) {
        return offer.apiKeys().stream().anyMatch(api -> api.apiKey() == apiKey);
    }
}

package dev.wirecord.net.internal.relay;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.MetadataRequestBuilder;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.UpdateFeaturesRequestBuilder;
import dev.wirecord.kafka.UpdateFeaturesResponse;
import dev.wirecord.net.internal.Catalog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A request without side effects that a SASL listener serves only after authentication. ApiVersions does not qualify, because
 * proxies that terminate SASL serve it any number of times.
 */
public record SessionProof(int apiKey, int version) {

    private static final int METADATA_WITH_ERROR_CODE = 13;

    /**
     * Returns whether a listener may require authentication although it has served two ApiVersions requests. The exception is a
     * mock or server with only a rule for SaslHandshake, to which no client can authenticate.
     */
    public static boolean isNeeded(ApiVersionsResponse offer) {
        return isKafka(offer) || offers(offer, ApiKeys.SASL_AUTHENTICATE);
    }

    /**
     * Returns whether an offer is that of Kafka 2.7 or later, which has SaslHandshake with or without SASL. The mock and servers
     * offer it only if they use it, and a probe would show in the exchanges that their tests check. They lack UpdateFeatures.
     */
    public static boolean isKafka(ApiVersionsResponse offer) {
        return offers(offer, ApiKeys.SASL_HANDSHAKE) && offers(offer, ApiKeys.UPDATE_FEATURES);
    }

    private static boolean offers(ApiVersionsResponse offer, int apiKey) {
        return offer.apiKeys().stream().anyMatch(api -> api.apiKey() == apiKey);
    }

    /** Returns Metadata, or UpdateFeatures for a controller's listener, or empty if the listener offers neither. */
    public static Optional<SessionProof> of(ApiVersionsResponse offer) {
        return of(offer, ApiKeys.METADATA).or(() -> of(offer, ApiKeys.UPDATE_FEATURES));
    }

    private static Optional<SessionProof> of(ApiVersionsResponse offer, int apiKey) {
        int known = Catalog.REGISTRY.request(apiKey).versions().highest();
        return offer.apiKeys().stream()
                .filter(api -> api.apiKey() == apiKey && api.minVersion() <= known)
                .map(api -> new SessionProof(apiKey, Math.min(api.maxVersion(), known)))
                .findFirst();
    }

    /** Returns a request that names no topic or feature. */
    public Object request() {
        return apiKey == ApiKeys.METADATA
                ? new MetadataRequestBuilder().topics(List.of()).build()
                : new UpdateFeaturesRequestBuilder().validateOnly(version > 0).build();
    }

    /** Returns whether a response shows that the request was served. Some listeners reject it with an error response. */
    public boolean isServed(Object response) {
        if (response instanceof MetadataResponse metadata) {
            return version >= METADATA_WITH_ERROR_CODE
                    ? metadata.errorCode() == KafkaError.NONE.code()
                    : !metadata.brokers().isEmpty();
        }
        // A client without the ACL gets an authorization error, which only follows authentication.
        int error = ((UpdateFeaturesResponse) response).errorCode();
        return error != KafkaError.SASL_AUTHENTICATION_FAILED.code() && error != KafkaError.ILLEGAL_SASL_STATE.code();
    }

    /** Returns whether a response frame shows that the request was served; a malformed one does not. */
    boolean isServedIn(ByteBuffer frame) {
        try {
            return isServed(Catalog.FRAMES
                    .decodeResponse(frame.duplicate(), apiKey, version)
                    .body());
        } catch (KafkaCodecException e) {
            return false;
        }
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponse.ApiVersion;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Set;

/** Keeps clients from API versions that the proxy would have to decode and cannot. */
final class VersionLimits {
    private static final Versions API_VERSIONS =
            Catalog.REGISTRY.codec(ApiVersionsRequest.class).versions();

    private VersionLimits() {}

    /** Returns whether a request is an ApiVersions request whose response could not be narrowed. */
    static boolean isTooNew(RequestId id) {
        return id.apiKey() == ApiKeys.API_VERSIONS && id.apiVersion() > API_VERSIONS.highest();
    }

    /** Returns the response that makes a client repeat such a request in a known version (KIP-511). */
    static ApiVersionsResponse unsupportedVersion() {
        return new ApiVersionsResponseBuilder()
                .errorCode(KafkaError.UNSUPPORTED_VERSION.code())
                .apiKeys(List.of(new ApiVersionsResponse_ApiVersionBuilder()
                        .apiKey((short) ApiKeys.API_VERSIONS)
                        .minVersion((short) API_VERSIONS.lowest())
                        .maxVersion((short) API_VERSIONS.highest())
                        .build()))
                .build();
    }

    /** Lowers the versions of ApiVersions and of the APIs with addresses or rules. Others pass undecoded in any version. */
    static ApiVersionsResponse narrow(ApiVersionsResponse offer, CodecRegistry registry, Set<Integer> apisWithRules) {
        return ApiVersionsResponseBuilder.from(offer)
                .apiKeys(offer.apiKeys().stream()
                        .map(api -> lower(api, highest(api.apiKey(), registry, apisWithRules)))
                        .toList())
                .build();
    }

    private static int highest(int apiKey, CodecRegistry registry, Set<Integer> apisWithRules) {
        if (apiKey == ApiKeys.API_VERSIONS) {
            return API_VERSIONS.highest();
        }
        return BrokerAddresses.areIn(apiKey) || apisWithRules.contains(apiKey)
                ? registry.entry(MessageType.REQUEST, apiKey).versions().highest()
                : Short.MAX_VALUE;
    }

    private static ApiVersion lower(ApiVersion api, int highest) {
        return api.maxVersion() <= highest
                ? api
                : ApiVersionsResponseBuilder.change(api)
                        .maxVersion((short) highest)
                        .build();
    }
}

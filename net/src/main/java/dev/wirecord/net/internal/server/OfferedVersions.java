package dev.wirecord.net.internal.server;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponse.ApiVersion;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_FinalizedFeatureKeyBuilder;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.schema.Versions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What a server says that it serves: the APIs with rules or other answers, in all versions that the registry knows, and its
 * own.
 */
public final class OfferedVersions {

    private final CodecRegistry registry;
    private final Dispatcher dispatcher;
    private final Set<Integer> builtIn;
    private final Map<Integer, Versions> others;
    private final Fallback fallback;

    /**
     * Creates what a server offers.
     *
     * @param builtIn the keys of the APIs that it answers without a rule
     */
    public OfferedVersions(Dispatcher dispatcher, Set<Integer> builtIn, Fallback fallback) {
        this.registry = dispatcher.registry();
        this.dispatcher = dispatcher;
        this.builtIn = builtIn;
        this.others = fallback.versions();
        this.fallback = fallback;
    }

    /** Whether a request is of an API with rules or other answers, and of a version that the registry knows. */
    public boolean contains(RequestId id) {
        Versions served = others.get(id.apiKey());
        return served == null ? dispatcher.hasRules(id) : served.contains(id.apiVersion());
    }

    /** The answer to an ApiVersions request. */
    public ApiVersionsResponse response(Exchange exchange) {
        KafkaError error = isKnown(exchange.id()) ? fallback.check(exchange) : KafkaError.UNSUPPORTED_VERSION;
        Map<String, Integer> features = fallback.features();
        return new ApiVersionsResponseBuilder()
                .apiKeys(apis())
                .errorCode(error.code())
                .finalizedFeaturesEpoch(features.isEmpty() ? -1 : 0)
                .finalizedFeatures(features.entrySet().stream()
                        .map(feature -> new ApiVersionsResponse_FinalizedFeatureKeyBuilder()
                                .name(feature.getKey())
                                .minVersionLevel(feature.getValue().shortValue())
                                .maxVersionLevel(feature.getValue().shortValue())
                                .build())
                        .toList())
                .build();
    }

    private static boolean isKnown(RequestId id) {
        return versions(Catalog.REGISTRY, ApiKeys.API_VERSIONS).contains(id.apiVersion());
    }

    private List<ApiVersion> apis() {
        Map<Integer, Versions> served = new TreeMap<>();
        builtIn.forEach(apiKey -> served.put(apiKey, versions(Catalog.REGISTRY, apiKey)));
        dispatcher.apisWithRules().forEach(apiKey -> served.put(apiKey, versions(registry, apiKey)));
        served.putAll(others);
        return served.entrySet().stream()
                .map(api -> offer(api.getKey(), api.getValue()))
                .toList();
    }

    private static ApiVersion offer(int apiKey, Versions versions) {
        // librdkafka sends uncompressed batches to a broker without the versions that Kafka 4 dropped, and so offers
        // all the same.
        int lowest = apiKey == ApiKeys.PRODUCE ? 0 : versions.lowest();
        return new ApiVersionsResponse_ApiVersionBuilder()
                .apiKey((short) apiKey)
                .minVersion((short) lowest)
                .maxVersion((short) versions.highest())
                .build();
    }

    private static Versions versions(CodecRegistry registry, int apiKey) {
        return registry.api(apiKey).flatMap(Api::request).orElseThrow().versions();
    }
}

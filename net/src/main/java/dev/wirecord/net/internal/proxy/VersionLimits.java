package dev.wirecord.net.internal.proxy;

import static dev.wirecord.type.Changes.each;

import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponse.ApiVersion;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/** Lowers what a broker offers. */
final class VersionLimits {

    private VersionLimits() {}

    /**
     * The response with lower versions for some APIs. All others stay as they are: a client uses them without anybody's help.
     *
     * @param isLowered whether that is done with an API, by key
     * @param highest the highest version to offer, by key
     */
    static ApiVersionsResponse lower(ApiVersionsResponse response, IntPredicate isLowered, IntUnaryOperator highest) {
        return ApiVersionsResponseBuilder.from(response)
                .apiKeys(each(
                        response.apiKeys(),
                        api -> isLowered.test(api.apiKey()) ? lower(api, highest.applyAsInt(api.apiKey())) : api))
                .build();
    }

    private static ApiVersion lower(ApiVersion api, int highest) {
        return api.maxVersion() <= highest
                ? api
                : ApiVersionsResponseBuilder.change(api)
                        .maxVersion((short) highest)
                        .build();
    }
}

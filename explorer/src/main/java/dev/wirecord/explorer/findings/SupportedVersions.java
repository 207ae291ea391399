package dev.wirecord.explorer.findings;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explorer.inspect.DecodedExchange;
import dev.wirecord.explorer.inspect.ExchangeDetails;
import dev.wirecord.explorer.inspect.Fields;
import dev.wirecord.explorer.inspect.LruMap;
import org.jspecify.annotations.Nullable;

/**
 * Compares the version of a request with its broker's last successful ApiVersions response.
 *
 * <p>If the version of a rejected request is out of range, the finding is {@code DISCONNECTED} and names both versions.
 */
final class SupportedVersions {

    private static final int MAX_BROKERS = 1_000;
    private static final int MAX_APIS = 256;

    /** A request version outside a broker's range, of which {@code limit} is the nearer end. */
    record Mismatch(String broker, String api, int version, long limit) {

        String detail() {
            return ", sent as v" + version + ", but the broker supports " + api
                    + (version > limit ? " up to v" : " from v") + limit;
        }

        String advice() {
            return "Make the client negotiate versions with ApiVersions, correct its configured Kafka version, or upgrade the "
                    + (version > limit ? "broker." : "client.");
        }
    }

    private record Range(long min, long max) {}

    private final LruMap<String, LruMap<Integer, Range>> byBroker = new LruMap<>(MAX_BROKERS);

    void add(DecodedExchange exchange) {
        ExchangeDetails details = exchange.details();
        if (details.apiKey() != ApiKeys.API_VERSIONS
                || details.isFailure()
                || !details.problems().isEmpty()) {
            return;
        }
        LruMap<Integer, Range> ranges = new LruMap<>(MAX_APIS);
        for (FieldValues api : Fields.structs(exchange.response(), "ApiKeys")) {
            ranges.put(
                    (int) Fields.number(api, "ApiKey", -1),
                    new Range(Fields.number(api, "MinVersion", 0), Fields.number(api, "MaxVersion", 0)));
        }
        byBroker.put(details.broker().address(), ranges);
    }

    /** Returns whether the broker's version range for the request's API is known. */
    boolean isKnown(ExchangeDetails request) {
        return range(request) != null;
    }

    /** Returns the mismatch that would make the broker disconnect, or null if there is none or its range is unknown. */
    @Nullable Mismatch mismatch(ExchangeDetails request) {
        Range range = range(request);
        // Brokers respond to ApiVersions in any version.
        if (range == null || request.apiKey() == ApiKeys.API_VERSIONS) {
            return null;
        }
        long nearest = Math.max(range.min(), Math.min(range.max(), request.version()));
        return nearest == request.version()
                ? null
                : new Mismatch(request.broker().address(), request.api(), request.version(), nearest);
    }

    private @Nullable Range range(ExchangeDetails request) {
        LruMap<Integer, Range> ranges = byBroker.get(request.broker().address());
        return ranges == null ? null : ranges.get(request.apiKey());
    }
}

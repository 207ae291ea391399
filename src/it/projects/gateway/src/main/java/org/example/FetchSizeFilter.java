package org.example;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.net.filter.*;
import java.util.concurrent.CompletionStage;

/** Lowers the size that a consumer asks for, which decides how much memory its connection takes. It gets the rest later. */
final class FetchSizeFilter implements Filter {

    private final int maxBytes;

    FetchSizeFilter(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        // Not a typed filter, which would decode the response too.
        boolean isFetch = request.apiKey() == ApiKeys.FETCH || request.apiKey() == ApiKeys.SHARE_FETCH;
        return next.send(isFetch ? limit(request) : request);
    }

    /** Lowers minBytes too, because a broker would wait for more than it may return. */
    private Request limit(Request request) {
        Object body = request.body();
        if (body instanceof FetchRequest fetch && fetch.maxBytes() > maxBytes) {
            return request.withBody(fetch.toBuilder()
                    .minBytes(Math.min(fetch.minBytes(), maxBytes))
                    .maxBytes(maxBytes)
                    .build());
        }
        if (body instanceof ShareFetchRequest fetch && fetch.maxBytes() > maxBytes) {
            return request.withBody(fetch.toBuilder()
                    .minBytes(Math.min(fetch.minBytes(), maxBytes))
                    .maxBytes(maxBytes)
                    .build());
        }
        return request;
    }
}

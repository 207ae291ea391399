package dev.wirecord.net.filter;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.internal.fetch.SessionErrors;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;

/** What Fetch and ShareFetch have in common when they fail: sessions, and clients that retry at once. */
final class Fetches {

    /** The default of fetch.max.wait.ms. */
    private static final int MAX_BACKOFF_MS = 500;

    private static final int MIN_BACKOFF_MS = 100;

    private Fetches() {}

    static boolean isFetch(Request request) {
        return request.isKafkaApi(ApiKeys.FETCH) || request.isKafkaApi(ApiKeys.SHARE_FETCH);
    }

    /** Returns whether a request continues a session, and therefore does not name all of its partitions. */
    static boolean isIncremental(Request request) {
        return isFetch(request)
                && readInt(request, request.apiKey() == ApiKeys.FETCH ? "SessionEpoch" : "ShareSessionEpoch") > 0;
    }

    /**
     * Returns the error to respond with. In a session there may be no partition to carry it, so the session is reset: the
     * client's next request names all partitions, and can get the error.
     */
    static KafkaError errorFor(Request request, KafkaError error) {
        if (SessionErrors.resetsSession(request.apiKey(), error) || !isIncremental(request)) {
            return error;
        }
        return request.apiKey() == ApiKeys.FETCH
                ? KafkaError.INVALID_FETCH_SESSION_EPOCH
                : KafkaError.INVALID_SHARE_SESSION_EPOCH;
    }

    /** Returns how long a failed fetch takes: as long as an empty one, within bounds. */
    static int backoffMs(Request fetch) {
        return Math.max(MIN_BACKOFF_MS, Math.min(maxWaitMs(fetch), MAX_BACKOFF_MS));
    }

    /** Returns how long the client lets a fetch wait for records. */
    static int maxWaitMs(Request fetch) {
        return Math.max(readInt(fetch, "MaxWaitMs"), 0);
    }

    /** Reads a field without decoding the request; 0 if its version lacks the field. */
    private static int readInt(Request request, String field) {
        MessagePlan plan =
                MessagePlan.of(request.codecs().guards().byName().request(request.apiKey()), request.apiVersion());
        FrameCursor body = plan.openFrame(request.frame());
        FrameCursor value = plan.body().find(body, body.position(), plan.body().field(field));
        return value == null ? 0 : value.readInt32();
    }
}

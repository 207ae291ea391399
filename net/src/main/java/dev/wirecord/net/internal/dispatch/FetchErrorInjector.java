package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes clients notice that a fetch fails. A request that goes on with a session names only the partitions that changed, so
 * there is no place for their errors, and clients merely log one at the top. They are told first that the session is gone,
 * and the full request that follows gets the error.
 */
final class FetchErrorInjector {

    private int apiKey;
    private @Nullable KafkaError owed;

    /** The error that a request gets because the one before it could not carry it. */
    Optional<KafkaError> owed(Exchange exchange) {
        KafkaError error = owed;
        if (error == null || exchange.id().apiKey() != apiKey) {
            return Optional.empty();
        }
        owed = null;
        return Optional.of(error);
    }

    /** The error to answer a request with now, so that the client gets to know the given one. */
    KafkaError first(Object request, KafkaError error) {
        if (request instanceof FetchRequest fetch && fetch.sessionEpoch() > 0) {
            return later(ApiKeys.FETCH, error, KafkaError.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (request instanceof ShareFetchRequest fetch && fetch.shareSessionEpoch() > 0) {
            return later(ApiKeys.SHARE_FETCH, error, KafkaError.SHARE_SESSION_NOT_FOUND);
        }
        return error;
    }

    private KafkaError later(int api, KafkaError error, KafkaError now) {
        apiKey = api;
        owed = error;
        return now;
    }
}

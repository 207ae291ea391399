package dev.wirecord.net.internal.fetch;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import java.util.Set;

/** The errors after which a client starts a new fetch or share session. */
public final class SessionErrors {

    private static final Set<KafkaError> ERRORS = Set.of(
            KafkaError.FETCH_SESSION_ID_NOT_FOUND,
            KafkaError.INVALID_FETCH_SESSION_EPOCH,
            KafkaError.FETCH_SESSION_TOPIC_ID_ERROR,
            KafkaError.SHARE_SESSION_NOT_FOUND,
            KafkaError.INVALID_SHARE_SESSION_EPOCH,
            KafkaError.SHARE_SESSION_LIMIT_REACHED);

    private SessionErrors() {}

    /** Returns whether an error in the response to Fetch or ShareFetch concerns the session, and not its partitions. */
    public static boolean resetsSession(int apiKey, KafkaError error) {
        return (apiKey == ApiKeys.FETCH || apiKey == ApiKeys.SHARE_FETCH) && ERRORS.contains(error);
    }
}

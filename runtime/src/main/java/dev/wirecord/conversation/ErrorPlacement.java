package dev.wirecord.conversation;

import static dev.wirecord.conversation.KafkaError.FETCH_SESSION_ID_NOT_FOUND;
import static dev.wirecord.conversation.KafkaError.FETCH_SESSION_TOPIC_ID_ERROR;
import static dev.wirecord.conversation.KafkaError.INVALID_FETCH_SESSION_EPOCH;
import static dev.wirecord.conversation.KafkaError.INVALID_SHARE_SESSION_EPOCH;
import static dev.wirecord.conversation.KafkaError.SHARE_SESSION_LIMIT_REACHED;
import static dev.wirecord.conversation.KafkaError.SHARE_SESSION_NOT_FOUND;

import dev.wirecord.rejection.ErrorPlaces;
import dev.wirecord.schema.MessageSchema;
import java.util.Map;
import java.util.Set;

/** Decides where a response gets the error of a whole request: at its top, in its elements, or in both. */
final class ErrorPlacement {

    /** Has the code at the top and in the elements, because some clients look in one place and some in the other. */
    private static final Set<Integer> IN_BOTH =
            Set.of(ApiKeys.METADATA, ApiKeys.ELECT_LEADERS, ApiKeys.ALTER_PARTITION_REASSIGNMENTS);

    /** Clients only log a code at the top, and then skip the elements, unless it is one of these. */
    private static final Map<Integer, Set<KafkaError>> SESSION_ERRORS = Map.of(
            ApiKeys.FETCH,
            Set.of(FETCH_SESSION_ID_NOT_FOUND, INVALID_FETCH_SESSION_EPOCH, FETCH_SESSION_TOPIC_ID_ERROR),
            ApiKeys.SHARE_FETCH,
            Set.of(SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH, SHARE_SESSION_LIMIT_REACHED));

    private ErrorPlacement() {}

    static ErrorPlaces of(MessageSchema response, int version, KafkaError error) {
        boolean isSuccess = error == KafkaError.NONE;
        Set<KafkaError> heeded = SESSION_ERRORS.get(response.apiKey());
        boolean atTop = ErrorPlaces.inElementsOnly(version).hasCode(response.body())
                && (isSuccess || heeded == null || heeded.contains(error));
        return new ErrorPlaces(version, atTop, isSuccess || !atTop || IN_BOTH.contains(response.apiKey()));
    }
}

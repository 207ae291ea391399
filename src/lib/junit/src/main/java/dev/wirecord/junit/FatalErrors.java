package dev.wirecord.junit;

import dev.wirecord.conversation.KafkaError;
import java.util.Map;
import java.util.Objects;

/** The errors that fail a send without a retry, and leave the producer usable for the next run. */
final class FatalErrors {

    /** As after an ACL has changed. The record is not written. */
    static final KafkaError BEFORE_HANDLING = KafkaError.TOPIC_AUTHORIZATION_FAILED;

    /** As with a delivery timeout, the application cannot know that the record was written. */
    static final KafkaError AFTER_HANDLING = KafkaError.UNKNOWN_SERVER_ERROR;

    /** By name, because the module does not depend on kafka-clients. */
    private static final Map<KafkaError, String> EXCEPTIONS =
            Map.of(BEFORE_HANDLING, "TopicAuthorizationException", AFTER_HANDLING, "UnknownServerException");

    private FatalErrors() {}

    /** Returns whether an exception passes a fault's fatal error on to the caller. A failed assertion never does. */
    static boolean isReportedBy(Throwable thrown, Fault fault) {
        if (!fault.kind().isFatal() || thrown instanceof Error) {
            return false;
        }
        KafkaError error = fault.selector().error(fault.kind()).orElseThrow();
        String exception = Objects.requireNonNull(EXCEPTIONS.get(error));
        return Causes.of(thrown).stream()
                .map(Throwable::toString)
                .anyMatch(cause -> cause.contains(exception) || cause.contains(error.name()));
    }
}

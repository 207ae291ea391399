package dev.wirecord.net.filter;

import dev.wirecord.conversation.KafkaError;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries a result that is not a record through the stages of a filter, at whose end it becomes a {@link Response}. */
final class EarlyResult extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final @Nullable KafkaError error;

    private EarlyResult(String message, @Nullable KafkaError error) {
        super(message, null, false, false);
        this.error = error;
    }

    static EarlyResult rejection(KafkaError error) {
        return new EarlyResult("the request was rejected with " + error, error);
    }

    static EarlyResult disconnect() {
        return new EarlyResult("the connection closed before the response", null);
    }

    /** Returns the error of a rejection; empty for a disconnect. */
    Optional<KafkaError> error() {
        return Optional.ofNullable(error);
    }
}

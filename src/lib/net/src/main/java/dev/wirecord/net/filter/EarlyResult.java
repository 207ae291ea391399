package dev.wirecord.net.filter;

import dev.wirecord.conversation.KafkaError;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Carries a result that is not a record through the stages of a filter, at whose end it becomes a {@link Response}. */
final class EarlyResult extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final @Nullable KafkaError error;
    private final @Nullable String errorMessage;

    private EarlyResult(String message, @Nullable KafkaError error, @Nullable String errorMessage) {
        super(message, null, false, false);
        this.error = error;
        this.errorMessage = errorMessage;
    }

    static EarlyResult rejection(KafkaError error, @Nullable String errorMessage) {
        if (Objects.requireNonNull(error, "error") == KafkaError.NONE) {
            throw new IllegalArgumentException("error must not be NONE");
        }
        return new EarlyResult("the request was rejected with " + error, error, errorMessage);
    }

    static EarlyResult disconnect() {
        return new EarlyResult("the connection closed before the response", null, null);
    }

    /** Returns the error of a rejection; empty for a disconnect. */
    Optional<KafkaError> error() {
        return Optional.ofNullable(error);
    }

    /** Returns the message for the client, if the rejection has one. */
    @Nullable String errorMessage() {
        return errorMessage;
    }
}

package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;

/** Rejects a request, or a part of it, with a Kafka error code. If it escapes the handler, the whole request fails. */
public class ApiErrorException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final KafkaError error;

    /** Creates an exception with an error code and the error message for the client. */
    public ApiErrorException(KafkaError error, String reason) {
        super(reason, null, false, false);
        this.error = error;
    }

    /** Returns the error for the response. */
    public KafkaError error() {
        return error;
    }
}

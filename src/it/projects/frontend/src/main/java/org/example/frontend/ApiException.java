package org.example.frontend;

import dev.wirecord.conversation.KafkaError;

/** Fails one topic or partition of a request. */
final class ApiException extends Exception {
    private static final long serialVersionUID = 1;

    final short code;

    ApiException(KafkaError error, String message) {
        super(message);
        code = error.code();
    }
}

package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;

/** A request, or a part of one, that a broker does not accept. One that leaves its behaviour fails the request as a whole. */
public class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final KafkaError error;

    /** Refuses with an error, and a sentence that the client may show. */
    public Refusal(KafkaError error, String reason) {
        super(reason, null, false, false);
        this.error = error;
    }

    /** What the client is told. */
    public KafkaError error() {
        return error;
    }
}

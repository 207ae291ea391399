package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;

/** Replaces the transaction error codes that an API version does not have, as Kafka does. */
public final class VersionedErrors {

    private VersionedErrors() {}

    /** Returns the error for a request to the transaction coordinator. PRODUCER_FENCED came with KIP-588. */
    public static KafkaError ofCoordinator(KafkaError error, boolean hasProducerFenced) {
        return error == KafkaError.PRODUCER_FENCED && !hasProducerFenced ? KafkaError.INVALID_PRODUCER_EPOCH : error;
    }

    /**
     * Returns the error for Produce or TxnOffsetCommit when the write is not part of an open transaction. Neither API has
     * PRODUCER_FENCED, and TRANSACTION_ABORTABLE came with KIP-890.
     */
    public static KafkaError ofVerification(KafkaError error, boolean hasAbortable) {
        return error == KafkaError.TRANSACTION_ABORTABLE && !hasAbortable
                ? KafkaError.INVALID_TXN_STATE
                : ofCoordinator(error, false);
    }
}

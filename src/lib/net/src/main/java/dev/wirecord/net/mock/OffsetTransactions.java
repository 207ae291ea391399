package dev.wirecord.net.mock;

import dev.wirecord.conversation.KafkaError;

/**
 * The group coordinator's view of transactions, for transactional offset commits (KIP-98). Such offsets take effect
 * when their transaction commits.
 */
public interface OffsetTransactions {

    /** A listener for the end of transactions. */
    interface Listener {

        /** Called when a transaction with offsets of a group ends, so that they take effect or are discarded. */
        void ended(String groupId, long producerId, boolean isCommitted);
    }

    /**
     * Checks whether a producer may commit offsets of a group in its transaction.
     *
     * @param addsGroup whether this adds the group to the transaction, as from TxnOffsetCommit v5 on; earlier versions
     *     require AddOffsetsToTxn first
     * @return NONE, or the error that the client gets
     */
    KafkaError admit(String transactionalId, long producerId, short producerEpoch, String groupId, boolean addsGroup);

    /** Adds a listener for the lifetime of the cluster. */
    void onEnd(Listener listener);
}

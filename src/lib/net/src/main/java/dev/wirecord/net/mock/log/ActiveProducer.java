package dev.wirecord.net.mock.log;

/**
 * The state of an idempotent producer in a partition.
 *
 * @param id its producer id
 * @param epoch its producer epoch
 * @param lastSequence the sequence number of its last record; -1 when there is none in this epoch
 * @param lastTimestamp the timestamp of its last batch; -1 when there is none in this epoch
 * @param coordinatorEpoch the epoch of the coordinator that ended its last transaction here; -1 when there was none
 * @param transactionStart the first offset of its open transaction; -1 when it has none
 */
public record ActiveProducer(
        long id, short epoch, int lastSequence, long lastTimestamp, int coordinatorEpoch, long transactionStart) {}

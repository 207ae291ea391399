package dev.wirecord.net.mock.group.share;

import dev.wirecord.net.mock.group.consumer.ConsumerSettings;
import dev.wirecord.net.mock.log.PartitionLog;
import java.time.Duration;

/**
 * The settings of a share group.
 *
 * @param members the heartbeat interval and session timeout
 * @param recordLock the duration of an acquisition lock
 * @param maxDeliveries the delivery count limit
 * @param maxLocks the maximum number of record locks per partition
 * @param backlog the maximum age of the existing records that a new group reads
 * @param readsCommitted whether the isolation level is read_committed
 * @param canRenew whether members may renew acquisition locks
 */
public record ShareSettings(
        ConsumerSettings members,
        Duration recordLock,
        int maxDeliveries,
        int maxLocks,
        Duration backlog,
        boolean readsCommitted,
        boolean canRenew) {

    /**
     * Returns the initial start offset of a share-partition.
     *
     * @param now the current time in epoch milliseconds
     */
    public long begin(PartitionLog log, long now) {
        if (backlog.isZero()) {
            return log.highWatermark();
        }
        if (backlog.compareTo(Duration.ofMillis(now)) >= 0) {
            return log.startOffset();
        }
        long found = log.atTime(now - backlog.toMillis()).offset();
        return found < 0 ? log.highWatermark() : found;
    }
}

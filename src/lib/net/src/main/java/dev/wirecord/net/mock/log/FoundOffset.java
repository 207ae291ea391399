package dev.wirecord.net.mock.log;

/**
 * An offset that was looked up.
 *
 * @param offset the offset, or -1 when there is none
 * @param timestamp the timestamp of its record, or -1 when it was not looked up by time
 * @param leaderEpoch the epoch of the leader that wrote it, or -1
 */
public record FoundOffset(long offset, long timestamp, int leaderEpoch) {

    /** No such record. */
    public static final FoundOffset NONE = new FoundOffset(-1, -1, -1);
}

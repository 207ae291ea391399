package dev.wirecord.net.mock.group;

/**
 * A group's committed offset for a partition.
 *
 * @param offset the offset of the next record to read
 * @param leaderEpoch the leader epoch of the last consumed record; -1 if the client sent none
 * @param metadata the client's commit metadata
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata) {}

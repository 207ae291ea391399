package dev.wirecord.net.mock.group;

/**
 * Another member of a group, as the real members experience it: they must revoke its partitions, and get them back when it
 * leaves. It is not listed among the members, and neither consumes nor commits.
 */
public interface SimulatedMember {

    /** Returns whether the partitions have been revoked. */
    boolean hasPartitions();

    /** Leaves the group, which reassigns the partitions. Call it once. */
    void leave();
}

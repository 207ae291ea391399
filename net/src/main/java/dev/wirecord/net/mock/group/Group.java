package dev.wirecord.net.mock.group;

import dev.wirecord.net.mock.Refusal;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of either protocol. */
public interface Group {

    /** The word that ListGroups has for its protocol, such as "classic". */
    String type();

    /** What its members do together, such as "consumer"; empty when nobody ever joined. */
    String protocolType();

    /** The word that ListGroups has for what it is doing, such as "Stable". */
    String state();

    /** Whether all members have their partitions. */
    boolean isSettled();

    /** Whether it has no members. */
    boolean isEmpty();

    /** Who has which partitions, in the order in which members came. */
    List<AssignedMember> assignments();

    /** Whether its members read a topic. */
    boolean isSubscribedTo(String topic);

    /**
     * Lets a client commit offsets.
     *
     * @param version the version of the request
     * @param partitions the partitions of the offsets
     * @throws Refusal when it may not do so now
     */
    void admitCommit(Identity client, boolean isTransactional, int version, Collection<TopicPartition> partitions);

    /**
     * Lets a client read committed offsets.
     *
     * @throws Refusal when it may not do so now
     */
    void admitFetch(Identity client);

    /**
     * Lets an administrator delete the offsets of topics that no member reads.
     *
     * @throws Refusal when that cannot be told
     */
    void admitOffsetDeletion();

    /** Hears of a member that has just committed offsets, and so is alive. */
    void heard(String memberId);

    /**
     * Lets a member go, who is named by its member id, or by its instance id alone.
     *
     * @throws Refusal when there is no such member
     */
    void leave(String memberId, @Nullable String instanceId);

    /**
     * Removes a member as if it had not been heard of for too long. It learns so from the next answer.
     *
     * @return whether there was such a member
     */
    boolean expel(String memberId);

    /** Ends all waiting, as the group is gone. */
    void dissolve();
}

package dev.wirecord.net.mock.group;

import dev.wirecord.net.mock.ApiErrorException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group of any protocol. */
public interface Group {

    /** Returns the group type for ListGroups, such as "classic". */
    String type();

    /** Returns the protocol type, such as "consumer"; empty if no member has ever joined. */
    String protocolType();

    /** Returns the group state for ListGroups, such as "Stable". */
    String state();

    /** Returns whether all members have their assignments. */
    boolean isSettled();

    /** Returns whether the group has no members. */
    boolean isEmpty();

    /** Returns the members with their assignments, in join order. */
    List<AssignedMember> assignments();

    /** Returns whether a member subscribes to a topic. */
    boolean isSubscribedTo(String topic);

    /**
     * Validates an offset commit.
     *
     * @param version the version of the request
     * @param partitions the partitions of the offsets
     * @throws ApiErrorException if the client may not commit now
     */
    void admitCommit(Identity client, boolean isTransactional, int version, Collection<TopicPartition> partitions);

    /**
     * Validates an offset fetch.
     *
     * @throws ApiErrorException if the client may not fetch offsets now
     */
    void admitFetch(Identity client);

    /**
     * Validates an offset deletion, which is allowed for topics without subscribers.
     *
     * @throws ApiErrorException if the subscriptions are unknown
     */
    void admitOffsetDeletion();

    /** Renews the session of a member that has just committed offsets. */
    void renewSession(String memberId);

    /**
     * Removes a member, identified by its member id or by its instance id alone.
     *
     * @throws ApiErrorException if there is no such member
     */
    void leave(String memberId, @Nullable String instanceId);

    /**
     * Fences a member as if its session had timed out. It finds out from its next response.
     *
     * @return whether the member existed
     */
    boolean expel(String memberId);

    /** Ends all pending requests and timers, because the group is deleted. */
    void dissolve();
}

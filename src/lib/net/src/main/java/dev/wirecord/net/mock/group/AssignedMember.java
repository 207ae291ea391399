package dev.wirecord.net.mock.group;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member with its partitions.
 *
 * @param id its member id
 * @param instanceId its group.instance.id; null unless it is static
 * @param client its client
 * @param partitions its assignment; empty during a rebalance
 */
public record AssignedMember(String id, @Nullable String instanceId, Client client, Set<TopicPartition> partitions) {

    /** Returns whether a name is this member's member id, group.instance.id or client.id. */
    public boolean isCalled(String name) {
        return name.equals(id) || name.equals(instanceId) || name.equals(client.id());
    }
}

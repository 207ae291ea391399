package dev.wirecord.net.mock.group.share;

import dev.wirecord.net.mock.group.Client;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a share group member.
 *
 * @param id its member id
 * @param rackId its rack id, or null
 * @param epoch the group epoch at its last heartbeat
 * @param client its client
 * @param topics its subscribed topics
 * @param partitions its assigned partitions
 */
public record ShareMemberView(
        String id,
        @Nullable String rackId,
        int epoch,
        Client client,
        List<String> topics,
        Set<TopicIdPartition> partitions) {}

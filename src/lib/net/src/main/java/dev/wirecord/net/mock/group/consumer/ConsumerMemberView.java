package dev.wirecord.net.mock.group.consumer;

import dev.wirecord.net.mock.group.Client;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The description of a consumer group member.
 *
 * @param id its member id
 * @param instanceId its group.instance.id; null unless it is static
 * @param rackId its rack id, or null
 * @param epoch its member epoch
 * @param client its client
 * @param topics its subscribed topic names
 * @param regex its subscribed topic regex; empty for none
 * @param assigned its current assignment
 * @param target its target assignment
 * @param isClassic whether it uses the classic protocol
 */
public record ConsumerMemberView(
        String id,
        @Nullable String instanceId,
        @Nullable String rackId,
        int epoch,
        Client client,
        List<String> topics,
        String regex,
        Set<TopicIdPartition> assigned,
        Set<TopicIdPartition> target,
        boolean isClassic) {}

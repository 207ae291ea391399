package dev.wirecord.net.mock.group;

import dev.wirecord.kafka.JoinGroupRequest.JoinGroupRequestProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A classic protocol member during the migration of its group between protocols (KIP-848).
 *
 * @param id its member id
 * @param instanceId its group.instance.id; null unless it is static
 * @param client its client
 * @param sessionTimeout its session timeout
 * @param rebalanceTimeout its rebalance timeout
 * @param protocols its supported assignors, in order of preference
 * @param topics its subscribed topics
 * @param assigned its assigned partitions
 */
public record ClassicClient(
        String id,
        @Nullable String instanceId,
        Client client,
        Duration sessionTimeout,
        Duration rebalanceTimeout,
        List<JoinGroupRequestProtocol> protocols,
        Set<String> topics,
        Set<TopicPartition> assigned) {}

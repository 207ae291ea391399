package dev.wirecord.net.internal.probe;

import java.util.Map;
import java.util.Set;

/**
 * A snapshot of a group.
 *
 * @param type "classic", "consumer" or "share"
 * @param assignor that of a stable classic group, such as "range"; otherwise empty
 * @param assignments the partitions of the members, by client id
 * @param offsets the committed offsets
 */
public record ObservedGroup(
        String id,
        String type,
        String assignor,
        Map<String, Set<TopicPartition>> assignments,
        Map<TopicPartition, Long> offsets) {}

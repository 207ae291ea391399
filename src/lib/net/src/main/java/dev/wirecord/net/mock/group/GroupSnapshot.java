package dev.wirecord.net.mock.group;

import java.util.List;
import java.util.Map;

/**
 * A snapshot of a group.
 *
 * @param state the group state, such as "Stable"
 * @param members its members, in join order
 * @param offsets its committed offsets
 */
public record GroupSnapshot(String state, List<AssignedMember> members, Map<TopicPartition, CommittedOffset> offsets) {}

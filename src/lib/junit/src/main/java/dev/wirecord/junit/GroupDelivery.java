package dev.wirecord.junit;

import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.Optional;
import java.util.Set;

/** A group that gets records of a topic. */
record GroupDelivery(String groupId, String topic) {

    /** Returns the group in which a client is assigned a partition; empty for a consumer with a manual assignment. */
    static Optional<GroupDelivery> of(String clientId, TopicPartition partition, MockProbe probe) {
        return probe.groups().stream()
                .filter(group ->
                        group.assignments().getOrDefault(clientId, Set.of()).contains(partition))
                .map(group -> new GroupDelivery(group.id(), partition.topic()))
                .findFirst();
    }
}

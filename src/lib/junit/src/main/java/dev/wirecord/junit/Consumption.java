package dev.wirecord.junit;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.OffsetCommitRequest;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedResponse;
import dev.wirecord.net.internal.probe.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tracks what the consumers of one run fetch, get and try to commit. Thread-safe. */
final class Consumption {

    /** A partition that a group consumes. */
    record GroupPartition(String groupId, TopicPartition partition) {}

    private final MockProbe probe;
    private final Map<String, Long> startedFetches = new HashMap<>();

    /** By group id or, for a manual assignment, client id. */
    private final Map<GroupPartition, Long> deliveredEnds = new HashMap<>();

    private final Map<GroupPartition, String> lastConsumers = new HashMap<>();
    private final Set<GroupPartition> failedCommits = new HashSet<>();
    private final Map<String, String> formerGroups = new HashMap<>();
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private @Nullable Map<TopicPartition, Long> logEndsAtDelivery;
    private @Nullable Map<TopicPartition, Long> logEndsAtRedelivery;

    Consumption(MockProbe probe) {
        this.probe = probe;
    }

    /** Notes a request, and returns the listener for its response. */
    synchronized Consumer<ObservedResponse> onRequest(Object request, String clientId) {
        if (request instanceof OffsetCommitRequest commit) {
            List<GroupPartition> partitions = new ArrayList<>();
            for (OffsetCommitRequest.OffsetCommitRequestTopic topic : commit.topics()) {
                for (OffsetCommitRequest.OffsetCommitRequestPartition each : topic.partitions()) {
                    TopicPartition partition =
                            Partitions.of(topic.name(), topic.topicId(), each.partitionIndex(), probe);
                    partitions.add(new GroupPartition(commit.groupId(), partition));
                    positions.merge(partition, each.committedOffset(), Math::max);
                }
            }
            return response -> onCommitted(partitions, response);
        }
        if (request instanceof FetchRequest fetch) {
            for (FetchRequest.FetchTopic topic : fetch.topics()) {
                for (FetchRequest.FetchPartition each : topic.partitions()) {
                    positions.merge(
                            Partitions.of(topic.topic(), topic.topicId(), each.partition(), probe),
                            each.fetchOffset(),
                            Math::max);
                }
            }
        } else if (!(request instanceof ShareFetchRequest)) {
            return response -> {};
        }
        startedFetches.merge(clientId, 1L, Long::sum);
        return response -> response.body().ifPresent(body -> onFetched(body, clientId));
    }

    private synchronized void onCommitted(List<GroupPartition> partitions, ObservedResponse response) {
        if (response.isDisconnect() || !response.errors().isEmpty()) {
            failedCommits.addAll(partitions);
        }
    }

    private synchronized void onFetched(Object response, String clientId) {
        for (Delivery delivery : Delivery.in(response, probe)) {
            TopicPartition partition = delivery.partition();
            // A member that has just been fenced is in no group.
            Optional<String> group = GroupDelivery.of(clientId, partition, probe)
                    .map(GroupDelivery::groupId)
                    .or(() -> Optional.ofNullable(formerGroups.get(clientId)));
            GroupPartition key = new GroupPartition(group.orElse(clientId), partition);
            if (logEndsAtDelivery == null) {
                logEndsAtDelivery = probe.endOffsets();
            }
            if (delivery.start() < deliveredEnds.getOrDefault(key, 0L)) {
                failedCommits.remove(key);
                logEndsAtRedelivery = Objects.requireNonNullElseGet(logEndsAtRedelivery, probe::endOffsets);
            }
            deliveredEnds.merge(key, delivery.end(), Math::max);
            if (group.isPresent()) {
                lastConsumers.put(key, clientId);
            }
            if (response instanceof ShareFetchResponse) {
                // A share consumer has no position.
                positions.merge(partition, delivery.end(), Math::max);
            }
        }
    }

    /** Notes that a client is about to be fenced, and can still get records as a member of its group. */
    synchronized void onFence(String clientId, String groupId) {
        formerGroups.put(clientId, groupId);
    }

    /** Returns the number of fetches that each client has started. */
    synchronized Map<String, Long> startedFetches() {
        return Map.copyOf(startedFetches);
    }

    /** Returns the partitions from which groups have got records, with the client id of the last recipient. */
    synchronized Map<GroupPartition, String> lastConsumers() {
        return Map.copyOf(lastConsumers);
    }

    /** Returns whether a commit of a group has failed, and the group has not got the records again since. */
    synchronized boolean hasFailedCommit(GroupPartition partition) {
        return failedCommits.contains(partition);
    }

    /** Returns the offset after the last record that any consumer has got, by partition. */
    synchronized Map<TopicPartition, Long> deliveredEnds() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        deliveredEnds.forEach((key, end) -> ends.merge(key.partition(), end, Math::max));
        return ends;
    }

    /** Returns the highest offset that a consumer has fetched from or committed. Later records may still be in its buffer. */
    synchronized long position(TopicPartition partition) {
        return positions.getOrDefault(partition, 0L);
    }

    /** Returns whether a consumer has got a record that it or its group had got before. */
    synchronized boolean hasRedelivery() {
        return logEndsAtRedelivery != null;
    }

    /** Returns whether a record was written after the first delivery of the run. */
    synchronized boolean followsDelivery(TopicPartition partition, long offset) {
        return logEndsAtDelivery != null && offset >= logEndsAtDelivery.getOrDefault(partition, 0L);
    }

    /** Returns whether a record was written after the first redelivery of the run. */
    synchronized boolean followsRedelivery(TopicPartition partition, long offset) {
        return logEndsAtRedelivery != null && offset >= logEndsAtRedelivery.getOrDefault(partition, 0L);
    }
}

package dev.wirecord.junit;

import dev.wirecord.junit.Consumption.GroupPartition;
import dev.wirecord.junit.Expectations.Progress;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Compares the progress of the groups, from its creation on, with that in the clean run. Not thread-safe. */
final class ProgressCheck {

    /** Several times the default of fetch.max.wait.ms. A consumer that fetches less often is not checked. */
    static final Duration FETCH_TIMEOUT = Duration.ofSeconds(3);

    private final MockProbe probe;
    private final Consumption consumption;
    private final Identities identities;
    private final Predicate<String> isTestClient;
    private final Map<String, Long> earlierFetches;

    ProgressCheck(MockProbe probe, Consumption consumption, Identities identities, Predicate<String> isTestClient) {
        this.probe = probe;
        this.consumption = consumption;
        this.identities = identities;
        this.isTestClient = isTestClient;
        this.earlierFetches = consumption.startedFetches();
    }

    /** Returns the progress in a clean run. */
    Progress measure() {
        Poller.await(() -> partitions().stream().allMatch(each -> !hasMembers(each) || isPolled(each)), FETCH_TIMEOUT);
        return new Progress(topicsWhere(this::isPolled), topicsWhere(each -> isPolled(each) && isCommitted(each)));
    }

    private Set<String> topicsWhere(Predicate<GroupPartition> condition) {
        Map<String, Boolean> holds = new HashMap<>();
        partitions().forEach(each -> holds.merge(key(each), condition.test(each), Boolean::logicalAnd));
        holds.values().removeIf(value -> !value);
        return Set.copyOf(holds.keySet());
    }

    /**
     * Waits until the groups have made the progress of the clean run.
     *
     * @throws AssertionError if the timeout expires first
     */
    void require(Progress expected, Duration timeout) {
        Supplier<Optional<GroupPartition>> behind = () ->
                partitions().stream().filter(each -> isBehind(each, expected)).findFirst();
        Poller.await(() -> behind.get().isEmpty(), timeout);
        Optional<GroupPartition> found = behind.get();
        if (found.isPresent() && !Thread.currentThread().isInterrupted()) {
            throw new AssertionError(describe(found.get(), timeout));
        }
    }

    /** Returns whether Kafka Streams no longer polls a partition whose records it has not committed. */
    boolean hasStreamsStopped() {
        List<GroupPartition> uncommitted = consumption.lastConsumers().entrySet().stream()
                .filter(entry -> KafkaStreams.isClient(entry.getValue()) && !isCommitted(entry.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        return !Poller.await(
                () -> uncommitted.stream().allMatch(each -> isPolled(each) || isCommitted(each)), FETCH_TIMEOUT);
    }

    private boolean isBehind(GroupPartition partition, Progress expected) {
        if (!expected.polled().contains(key(partition)) || isCommitted(partition)) {
            return false;
        }
        // A live consumer need not repeat a failed commit: its next one covers these records.
        return !isPolled(partition)
                || (expected.committed().contains(key(partition)) && !consumption.hasFailedCommit(partition));
    }

    private String describe(GroupPartition behind, Duration timeout) {
        String committed = committed(behind)
                .map(offset -> "its committed offset is " + offset)
                .orElse("it has no committed offset");
        String cause = isPolled(behind)
                ? "Its consumer keeps polling, but does not commit."
                : "Its consumer has stopped polling: look for an uncaught exception on its thread.";
        return "Group \"" + behind.groupId() + "\" did not make the progress of the clean run on " + behind.partition()
                + " within " + timeout.toSeconds() + " s: " + committed + ". " + cause;
    }

    private List<GroupPartition> partitions() {
        return consumption.lastConsumers().entrySet().stream()
                .filter(entry -> !isTestClient.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private String key(GroupPartition partition) {
        return identities.key(partition.partition().topic());
    }

    private Optional<ObservedGroup> group(GroupPartition partition) {
        return probe.groups().stream()
                .filter(group -> group.id().equals(partition.groupId()))
                .findFirst();
    }

    private boolean hasMembers(GroupPartition partition) {
        return group(partition).filter(group -> !group.assignments().isEmpty()).isPresent();
    }

    /** Looks for a fetch, because the heartbeat thread of a consumer outlives the thread that polls it. */
    private boolean isPolled(GroupPartition partition) {
        Map<String, Long> fetches = consumption.startedFetches();
        return group(partition).stream()
                .flatMap(group -> group.assignments().entrySet().stream())
                .filter(member -> member.getValue().contains(partition.partition()))
                .map(Map.Entry::getKey)
                .anyMatch(client -> fetches.getOrDefault(client, 0L) > earlierFetches.getOrDefault(client, 0L));
    }

    private Optional<Long> committed(GroupPartition partition) {
        return group(partition).map(group -> group.offsets().get(partition.partition()));
    }

    private boolean isCommitted(GroupPartition partition) {
        return committed(partition)
                .filter(offset ->
                        probe.committedRecords(partition.partition(), offset).isEmpty())
                .isPresent();
    }
}

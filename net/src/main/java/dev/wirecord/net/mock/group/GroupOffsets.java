package dev.wirecord.net.mock.group;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The offsets that a group has committed, and those that wait for the end of a transaction. */
public final class GroupOffsets {

    /** Of two offsets for one partition the one that came later counts, whenever its transaction ends. */
    private record Commit(long number, CommittedOffset offset) {}

    private static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition);

    private final NavigableMap<TopicPartition, Commit> committed = new TreeMap<>(ORDER);
    private final Map<Long, Map<TopicPartition, Commit>> pending = new HashMap<>();
    private long commits;

    /** No offsets yet. */
    public GroupOffsets() {}

    /** Commits an offset. */
    public void commit(TopicPartition partition, CommittedOffset offset) {
        committed.put(partition, new Commit(commits++, offset));
    }

    /** Takes an offset that counts when the transaction of a producer is committed. */
    public void commitLater(long producerId, TopicPartition partition, CommittedOffset offset) {
        pending.computeIfAbsent(producerId, any -> new HashMap<>()).put(partition, new Commit(commits++, offset));
    }

    /** The transaction of a producer has ended. */
    public void end(long producerId, boolean isCommitted) {
        Map<TopicPartition, Commit> ended = pending.remove(producerId);
        if (ended != null && isCommitted) {
            ended.forEach((partition, commit) -> committed.merge(
                    partition, commit, (former, later) -> later.number() > former.number() ? later : former));
        }
    }

    /** The committed offset of a partition. */
    public Optional<CommittedOffset> find(TopicPartition partition) {
        return Optional.ofNullable(committed.get(partition)).map(Commit::offset);
    }

    /** Whether an open transaction may change the offset of a partition. */
    public boolean isUnstable(TopicPartition partition) {
        return pending.values().stream().anyMatch(offsets -> offsets.containsKey(partition));
    }

    /** All committed offsets, by topic and partition. */
    public NavigableMap<TopicPartition, CommittedOffset> all() {
        NavigableMap<TopicPartition, CommittedOffset> all = new TreeMap<>(ORDER);
        committed.forEach((partition, commit) -> all.put(partition, commit.offset()));
        return all;
    }

    /** Moves all offsets, also those of open transactions, and keeps their metadata. */
    public void move(ToLongFunction<TopicPartition> target) {
        BiFunction<TopicPartition, Commit, Commit> move = (partition, commit) -> new Commit(
                commit.number(),
                new CommittedOffset(
                        target.applyAsLong(partition), -1, commit.offset().metadata()));
        committed.replaceAll(move);
        pending.values().forEach(offsets -> offsets.replaceAll(move));
    }

    /** Forgets the offsets of some partitions. */
    public void remove(Predicate<TopicPartition> partitions) {
        committed.keySet().removeIf(partitions);
        pending.values().forEach(offsets -> offsets.keySet().removeIf(partitions));
    }
}

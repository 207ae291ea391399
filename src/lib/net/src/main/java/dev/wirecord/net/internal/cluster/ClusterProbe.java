package dev.wirecord.net.internal.cluster;

import dev.wirecord.net.internal.dispatch.Instrumentation;
import dev.wirecord.net.internal.probe.MockObserver;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedGroup;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.group.AssignedMember;
import dev.wirecord.net.mock.group.GroupSnapshot;
import dev.wirecord.net.mock.group.coordinator.GroupCoordinator;
import dev.wirecord.net.mock.log.CommittedRecords;
import dev.wirecord.net.mock.log.Slice;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.net.rule.Rules;
import dev.wirecord.record.Record;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The probe of one mock. */
public final class ClusterProbe implements MockProbe {

    private final Instrumentation instrumentation;

    private final Topics topics;
    private final GroupCoordinator groups;
    private final Connections connections;
    private final ClusterLock lock;

    public ClusterProbe(
            Instrumentation instrumentation,
            Topics topics,
            GroupCoordinator groups,
            Connections connections,
            ClusterLock lock) {

        this.instrumentation = instrumentation;

        this.topics = topics;
        this.groups = groups;
        this.connections = connections;
        this.lock = lock;
    }

    @Override
    public void attach(MockObserver observer) {
        instrumentation.attach(observer);
    }

    @Override
    public Rules faults() {
        return instrumentation.faults();
    }

    @Override
    public void detach() {
        instrumentation.detach();
    }

    @Override
    public boolean hasConnections() {
        return !lock.call(connections::isEmpty);
    }

    @Override
    public long writtenRecords() {
        return lock.call(() -> topics.all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .mapToLong(partition -> partition.log().endOffset())
                .sum());
    }

    @Override
    public Optional<String> topicName(UUID id) {
        return lock.call(() -> topics.find(id).map(Topic::name));
    }

    @Override
    public List<Integer> inSyncFollowers(String topic, int partition) {
        return lock.call(() -> topics.find(topic)
                .flatMap(found -> found.partition(partition))
                .map(ClusterProbe::inSyncFollowers)
                .orElse(List.of()));
    }

    private static List<Integer> inSyncFollowers(Partition partition) {
        return partition.replication().inSync().stream()
                .filter(replica -> replica != partition.leader().broker())
                .toList();
    }

    @Override
    public Map<TopicPartition, Long> endOffsets() {
        Map<TopicPartition, Long> ends = new HashMap<>();
        lock.run(() -> topics.all()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> ends.put(
                                new TopicPartition(topic.name(), partition.index()),
                                partition.log().endOffset()))));
        return ends;
    }

    @Override
    public List<Record> committedRecords(TopicPartition partition, long offset) {
        Optional<Slice> snapshot = lock.call(() -> topics.find(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()))
                .map(Partition::log)
                .flatMap(log -> log.read(Math.max(offset, log.startOffset()), Integer.MAX_VALUE, true, true)));
        return snapshot.map(CommittedRecords::of).orElse(List.of()).stream()
                .filter(record -> record.offset() >= offset)
                .toList();
    }

    @Override
    public Set<Object> waitingFetches() {
        return lock.call(() -> topics.all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(partition -> partition.watchers().stream())
                .collect(Collectors.<Object>toSet()));
    }

    @Override
    public List<ObservedGroup> groups() {
        return lock.call(() -> groups.types().entrySet().stream()
                .map(group -> observe(
                        group.getKey(),
                        group.getValue(),
                        groups.find(group.getKey()).orElseThrow()))
                .toList());
    }

    private ObservedGroup observe(String id, String type, GroupSnapshot group) {
        Map<String, Set<TopicPartition>> assignments = new HashMap<>();
        for (AssignedMember member : group.members()) {
            Set<TopicPartition> assigned =
                    assignments.computeIfAbsent(member.client().id(), client -> new HashSet<>());
            member.partitions().forEach(each -> assigned.add(new TopicPartition(each.topic(), each.partition())));
        }
        Map<TopicPartition, Long> offsets = new HashMap<>();
        group.offsets()
                .forEach((each, committed) ->
                        offsets.put(new TopicPartition(each.topic(), each.partition()), committed.offset()));
        return new ObservedGroup(id, type, groups.assignor(id), assignments, offsets);
    }

    @Override
    public void commitIfAbsent(String groupId, TopicPartition partition, long offset) {
        lock.run(() -> groups.commitIfAbsent(groupId, partition.topic(), partition.partition(), offset));
    }

    @Override
    public void commit(String groupId, TopicPartition partition, long offset) {
        lock.run(() -> groups.commit(groupId, partition.topic(), partition.partition(), offset));
    }

    @Override
    public void allowSequence(TopicPartition partition, long producerId, short epoch, int sequence) {
        lock.run(() -> topics.find(partition.topic())
                .flatMap(topic -> topic.partition(partition.partition()))
                .ifPresent(found -> found.log().allowSequence(producerId, epoch, sequence)));
    }

    @Override
    public Optional<JoinedMember> joinGroup(String groupId, Set<TopicPartition> partitions) {
        var taken = partitions.stream()
                .map(each -> new dev.wirecord.net.mock.group.TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.toSet());
        return lock.call(() -> groups.addSimulatedMember(groupId, taken)).map(member -> new JoinedMember() {
            @Override
            public boolean hasPartitions() {
                return lock.call(member::hasPartitions);
            }

            @Override
            public void leave() {
                lock.run(member::leave);
            }
        });
    }
}

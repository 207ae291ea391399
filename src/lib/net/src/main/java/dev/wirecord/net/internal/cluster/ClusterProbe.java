package dev.wirecord.net.internal.cluster;

import dev.wirecord.net.internal.dispatch.Instrumentation;
import dev.wirecord.net.internal.probe.MockObserver;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.mock.ClusterLock;
import dev.wirecord.net.mock.Connections;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topic;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.net.rule.Rules;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The probe of one mock. */
public final class ClusterProbe implements MockProbe {

    private final Instrumentation instrumentation;

    private final Topics topics;
    private final Connections connections;
    private final ClusterLock lock;

    public ClusterProbe(Instrumentation instrumentation, Topics topics, Connections connections, ClusterLock lock) {

        this.instrumentation = instrumentation;

        this.topics = topics;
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
}

package dev.wirecord.junit;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedResponse;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Collects the faults for the requests of a clean run. It sees exactly the requests that rules count. Thread-safe. */
final class RequestRecorder {

    private record Call(Selector<?> selector, int number, boolean canMoveLeader, boolean hasMember) {}

    private record FetchedPartition(InetSocketAddress client, String topic, UUID topicId, int partition) {}

    /** The first request that fetched a partition at its current offset. */
    private record Position(long offset, Call call) {}

    private final MockProbe probe;
    private final boolean isShared;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Repeats repeats = new Repeats();
    private final Map<FetchedPartition, Position> positions = new HashMap<>();
    private final Set<Call> calls = new LinkedHashSet<>();

    /**
     * Creates a recorder.
     *
     * @param isShared whether the mock outlives a run, so that offsets differ between runs
     */
    RequestRecorder(MockProbe probe, boolean isShared) {
        this.probe = probe;
        this.isShared = isShared;
    }

    /** Records a request, and returns the listener for its response. */
    Consumer<ObservedResponse> onRequest(Object request, InetSocketAddress client) {
        if (!(request instanceof FetchRequest fetch)) {
            add(request);
        } else if (isShared) {
            addIfMoved(client, fetch);
        } else {
            addPositions(client, fetch);
            return response -> {
                if (response.body().orElse(null) instanceof FetchResponse fetched) {
                    addFetchesWithRecords(client, fetched);
                }
            };
        }
        return response -> {};
    }

    private synchronized void add(Object request) {
        FaultTable.find(request).ifPresent(selector -> {
            Call call = call(selector, counts.merge(selector.name(), 1, Integer::sum), request);
            // When and how often clients refresh their metadata depends on timing.
            boolean isNew = request instanceof MetadataRequest ? call.number() == 1 : repeats.isNew(request);
            if (isNew) {
                calls.add(call);
            }
        });
    }

    private Call call(Selector<?> selector, int number, Object request) {
        return new Call(
                selector,
                number,
                LeaderMove.of(request, probe).isPresent(),
                GroupMember.of(request).isPresent());
    }

    /** Adds a fetch that follows a delivery. The one that got the records was already waiting when the run began. */
    private synchronized void addIfMoved(InetSocketAddress client, FetchRequest fetch) {
        Selector<?> selector = FaultTable.ANY_FETCH;
        if (!selector.matches(fetch)) {
            return;
        }
        Call call = call(selector, counts.merge(selector.name(), 1, Integer::sum), fetch);
        for (FetchRequest.FetchTopic topic : fetch.topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                Position old = positions.put(
                        new FetchedPartition(client, topic.topic(), topic.topicId(), partition.partition()),
                        new Position(partition.fetchOffset(), call));
                if (old == null || old.offset() != partition.fetchOffset()) {
                    calls.add(call);
                }
            }
        }
    }

    private synchronized void addPositions(InetSocketAddress client, FetchRequest fetch) {
        // A rule counts a request once, even if several of its topics are at the same position.
        Map<String, Call> counted = new HashMap<>();
        for (FetchRequest.FetchTopic topic : fetch.topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                Selector<?> selector = FaultTable.fetch(partition.partition(), partition.fetchOffset());
                Call call = counted.computeIfAbsent(
                        selector.name(), name -> call(selector, counts.merge(name, 1, Integer::sum), fetch));
                positions.merge(
                        new FetchedPartition(client, topic.topic(), topic.topicId(), partition.partition()),
                        new Position(partition.fetchOffset(), call),
                        (old, current) -> old.offset() == current.offset() ? old : current);
            }
        }
    }

    /** Adds the request that set the position: within a fetch session, the one that gets the records may not name it. */
    private synchronized void addFetchesWithRecords(InetSocketAddress client, FetchResponse response) {
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            for (FetchResponse.PartitionData data : topic.partitions()) {
                Position position = positions.get(
                        new FetchedPartition(client, topic.topic(), topic.topicId(), data.partitionIndex()));
                if (position != null
                        && data.records() != null
                        && !data.records().isEmpty()) {
                    calls.add(position.call());
                }
            }
        }
    }

    /** Returns the plan for the requests so far. */
    synchronized Plan plan(FaultSweep sweep, Baseline baseline) {
        List<Fault> possible = new ArrayList<>();
        List<Fault> withoutReplica = new ArrayList<>();
        for (Call call : calls) {
            for (FaultKind kind : call.selector().kinds()) {
                Fault fault = new Fault(kind, call.selector(), call.number());
                if (kind == FaultKind.LEADER_MOVE && !call.canMoveLeader()) {
                    withoutReplica.add(fault);
                } else if ((kind != FaultKind.FENCED_MEMBER || call.hasMember())
                        && (!kind.isFatal() || sweep.fatalErrors())) {
                    possible.add(fault);
                }
            }
        }
        return Plan.of(possible, withoutReplica, sweep.maxRuns(), baseline);
    }
}

package dev.wirecord.junit;

import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.net.internal.probe.MockProbe;
import dev.wirecord.net.internal.probe.ObservedResponse;
import dev.wirecord.net.internal.probe.TopicPartition;
import dev.wirecord.net.rule.RequestContext;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Collects the faults for the requests of a clean run. It sees exactly the requests that rules count. Thread-safe. */
final class RequestRecorder {

    private record Call(
            Selector<?> selector,
            int number,
            String topic,
            boolean canMoveLeader,
            boolean hasMember,
            boolean canMeetRebalance,
            boolean hasTwoHalves) {}

    private record FetchedPartition(InetSocketAddress client, String topic, UUID topicId, int partition) {}

    /** The first request that fetched a partition at its current offset. */
    private record Position(long offset, Call call) {}

    private final MockProbe probe;
    private final boolean isShared;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Repeats repeats = new Repeats();
    private final Map<FetchedPartition, Position> positions = new HashMap<>();
    private final Set<List<String>> coveredTopics = new HashSet<>();
    private final Set<GroupDelivery> deliveries = new HashSet<>();
    private final Set<String> idleConsumers = new HashSet<>();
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
    Consumer<ObservedResponse> onRequest(Object request, RequestContext context) {
        return record(request, context)
                .andThen(response -> response.body().ifPresent(body -> addDeliveries(body, context.clientId())));
    }

    private synchronized void addDeliveries(Object response, String clientId) {
        if (response instanceof FetchResponse) {
            idleConsumers.add(clientId);
        }
        for (Delivery delivery : Delivery.in(response, probe)) {
            idleConsumers.remove(clientId);
            GroupDelivery.of(clientId, delivery.partition(), probe)
                    .filter(deliveries::add)
                    .ifPresent(first -> calls.add(new Call(
                            FaultTable.DELIVERY,
                            deliveries.size(),
                            first.topic(),
                            false,
                            false,
                            canBeJoined(first),
                            Takeover.hasTwoHalves(probe, first.groupId(), clientId))));
        }
    }

    private boolean canBeJoined(GroupDelivery delivery) {
        return probe.groups().stream()
                .anyMatch(group -> group.id().equals(delivery.groupId()) && RollingDeployment.appliesTo(group));
    }

    private Consumer<ObservedResponse> record(Object request, RequestContext context) {
        InetSocketAddress client = context.remoteAddress();
        if (!(request instanceof FetchRequest fetch)) {
            add(request, context.clientId());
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

    private synchronized void add(Object request, String clientId) {
        FaultTable.find(request).ifPresent(selector -> {
            Call call = call(
                    selector,
                    counts.merge(selector.name(), 1, Integer::sum),
                    request,
                    canMeetRebalance(request, clientId));
            // When and how often clients refresh their metadata depends on timing.
            boolean isNew = request instanceof MetadataRequest ? call.number() == 1 : repeats.isNew(request);
            if (isNew) {
                calls.add(call);
            }
        });
    }

    private Call call(Selector<?> selector, int number, Object request, boolean canMeetRebalance) {
        return new Call(
                selector,
                number,
                topic(selector, request),
                LeaderMove.of(request, probe).isPresent(),
                GroupMember.of(request).isPresent(),
                canMeetRebalance,
                false);
    }

    /** Returns the topic that a request covers. Of several, it prefers one that no earlier request of the API has covered. */
    private String topic(Selector<?> selector, Object request) {
        List<String> topics = Partitions.in(request, probe).stream()
                .map(TopicPartition::topic)
                .toList();
        for (String topic : topics) {
            if (coveredTopics.add(List.of(selector.api(), topic))) {
                return topic;
            }
        }
        return topics.isEmpty() ? "" : topics.get(0);
    }

    /**
     * Returns whether a request is a commit that its client could also send during a rebalance. Only classic groups reject those.
     * An eager consumer gets no records then, so it must be one that also commits after an empty poll. Kafka Streams suspends
     * its commits.
     */
    private boolean canMeetRebalance(Object request, String clientId) {
        return !KafkaStreams.isClient(clientId)
                && GroupMember.of(request).stream()
                        .flatMap(member -> probe.groups().stream()
                                .filter(group -> group.id().equals(member.groupId())))
                        .anyMatch(group -> group.type().equals("classic")
                                && (group.assignor().contains("cooperative") || idleConsumers.contains(clientId)));
    }

    /** Adds a fetch that follows a delivery. The one that got the records was already waiting when the run began. */
    private synchronized void addIfMoved(InetSocketAddress client, FetchRequest fetch) {
        Selector<?> selector = FaultTable.ANY_FETCH;
        if (!selector.matches(fetch)) {
            return;
        }
        Call call = call(selector, counts.merge(selector.name(), 1, Integer::sum), fetch, false);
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
                        selector.name(), name -> call(selector, counts.merge(name, 1, Integer::sum), fetch, false));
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
                if (kind.isEnabled(sweep) && applies(kind, call)) {
                    (kind.movesLeader() && !call.canMoveLeader() ? withoutReplica : possible)
                            .add(new Fault(kind, call.selector(), call.number(), call.topic()));
                }
            }
        }
        return Plan.of(possible, withoutReplica, sweep.maxRuns(), baseline);
    }

    private static boolean applies(FaultKind kind, Call call) {
        return switch (kind) {
            case FENCED_MEMBER -> call.hasMember();
            case REBALANCE_AT_COMMIT, ROLLING_DEPLOYMENT -> call.canMeetRebalance();
            case ROLLING_DEPLOYMENT_OTHER_HALF -> call.canMeetRebalance() && call.hasTwoHalves();
            default -> true;
        };
    }
}

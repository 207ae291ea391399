package dev.wirecord.junit;

import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.AddOffsetsToTxnRequest;
import dev.wirecord.kafka.AddPartitionsToTxnRequest;
import dev.wirecord.kafka.EndTxnRequest;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.ProduceRequest;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.net.filter.Next;
import dev.wirecord.net.filter.Request;
import dev.wirecord.net.filter.Response;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/**
 * Collects the faults for the requests of the clean run. As the last filter it sees exactly the requests that rules count.
 * Thread-safe.
 */
final class RequestRecorder implements Filter {

    /** Equal requests of these types are separate steps of the application. Of other types, they are polls or retries. */
    private static final Set<Class<?>> REPEATABLE = Set.of(
            ProduceRequest.class, AddPartitionsToTxnRequest.class, AddOffsetsToTxnRequest.class, EndTxnRequest.class);

    private record Call(Selector<?> selector, int number, boolean canMoveLeader, boolean hasMember) {}

    private record FetchedPartition(InetSocketAddress client, String topic, UUID topicId, int partition) {}

    /** The first request that fetched a partition at its current offset. */
    private record Position(long offset, Call call) {}

    private final LeaderMoves leaderMoves;
    private final Map<String, Integer> counts = new HashMap<>();
    private final Set<Object> seen = new HashSet<>();
    private final Map<FetchedPartition, Position> positions = new HashMap<>();
    private final Set<Call> calls = new LinkedHashSet<>();

    RequestRecorder(LeaderMoves leaderMoves) {
        this.leaderMoves = leaderMoves;
    }

    @Override
    public CompletionStage<Response> filter(Request request, FilterContext context, Next next) {
        Object body;
        try {
            body = request.body();
        } catch (KafkaCodecException e) {
            // Rules do not count a malformed request either.
            return next.send(request);
        }
        if (!(body instanceof FetchRequest fetch)) {
            add(body);
            return next.send(request);
        }
        addPositions(context.remoteAddress(), fetch);
        return next.send(request).thenApply(response -> {
            if (response.hasBody() && response.body() instanceof FetchResponse fetched) {
                addFetchesWithRecords(context.remoteAddress(), fetched);
            }
            return response;
        });
    }

    private synchronized void add(Object request) {
        FaultTable.find(request).ifPresent(selector -> {
            Call call = call(selector, counts.merge(selector.name(), 1, Integer::sum), request);
            // When and how often clients refresh their metadata depends on timing.
            boolean isNew = request instanceof MetadataRequest
                    ? call.number() == 1
                    : REPEATABLE.contains(request.getClass()) || seen.add(request);
            if (isNew) {
                calls.add(call);
            }
        });
    }

    private Call call(Selector<?> selector, int number, Object request) {
        return new Call(
                selector,
                number,
                leaderMoves.find(request).isPresent(),
                GroupMember.of(request).isPresent());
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
    synchronized Plan plan(int maxRuns) {
        List<Fault> possible = new ArrayList<>();
        List<Fault> withoutReplica = new ArrayList<>();
        for (Call call : calls) {
            for (FaultKind kind : call.selector().kinds()) {
                Fault fault = new Fault(kind, call.selector(), call.number());
                if (kind == FaultKind.LEADER_MOVE && !call.canMoveLeader()) {
                    withoutReplica.add(fault);
                } else if (kind != FaultKind.FENCED_MEMBER || call.hasMember()) {
                    possible.add(fault);
                }
            }
        }
        return Plan.of(possible, withoutReplica, maxRuns);
    }
}

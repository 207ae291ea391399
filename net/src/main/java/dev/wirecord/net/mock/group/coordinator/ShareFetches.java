package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequest.FetchPartition;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareFetchResponse.PartitionData;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import dev.wirecord.kafka.ShareFetchResponse_AcquiredRecordsBuilder;
import dev.wirecord.kafka.ShareFetchResponse_LeaderIdAndEpochBuilder;
import dev.wirecord.kafka.ShareFetchResponse_NodeEndpointBuilder;
import dev.wirecord.kafka.ShareFetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchResponse_ShareFetchableTopicResponseBuilder;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.Caller;
import dev.wirecord.net.mock.Refusal;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import dev.wirecord.net.mock.group.share.Acquired;
import dev.wirecord.net.mock.group.share.ShareGroup;
import dev.wirecord.net.mock.group.share.SharePartition;
import dev.wirecord.net.mock.group.share.ShareSessions;
import dev.wirecord.net.mock.group.share.ShareSettings;
import dev.wirecord.net.mock.log.Slice;
import dev.wirecord.net.mock.topic.Partition;
import dev.wirecord.net.mock.topic.Topics;
import dev.wirecord.record.RecordBatch;
import dev.wirecord.record.Records;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/** Gives records to the members of share groups. */
final class ShareFetches implements Handlers {

    /** How often a request that waits looks for records, as these may also come from other members. */
    private static final Duration PERIOD = Duration.ofMillis(20);

    /** The mode in which a member gets no more records than it asks for, even if they are in one batch (KIP-1206). */
    private static final int RECORD_LIMIT = 1;

    /** A request whose answer may have to wait. */
    private record Pending(
            ShareFetchRequest request,
            Caller caller,
            ShareGroup group,
            Set<TopicIdPartition> partitions,
            Map<TopicIdPartition, KafkaError> acknowledged,
            long deadline,
            CompletableFuture<ShareFetchResponse> answer) {}

    private final Access access;
    private final Topics topics;
    private final ShareAccess shares;

    ShareFetches(Access access, Topics topics, ShareAccess shares) {
        this.access = access;
        this.topics = topics;
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        apis.answerLater(ShareFetchRequest.class, this::fetch);
    }

    private CompletionStage<ShareFetchResponse> fetch(ShareFetchRequest request, Caller caller) {
        if (access.groups().hasForgotten(request.groupId())) {
            return noSession(KafkaError.SHARE_SESSION_NOT_FOUND);
        }
        ShareGroup group = shares.find(request.groupId());
        Set<TopicIdPartition> partitions;
        try {
            partitions = shares.proceed(caller, request.groupId(), request.memberId(), request.shareSessionEpoch());
        } catch (Refusal e) {
            return noSession(e.error());
        }
        Map<TopicIdPartition, KafkaError> acknowledged = new LinkedHashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    TopicIdPartition id = new TopicIdPartition(topic.topicId(), partition.partitionIndex());
                    partitions.add(id);
                    if (!partition.acknowledgementBatches().isEmpty()) {
                        acknowledged.put(id, acknowledge(group, request.memberId(), id, partition));
                    }
                }));
        request.forgottenTopicsData()
                .forEach(topic -> topic.partitions()
                        .forEach(partition -> partitions.remove(new TopicIdPartition(topic.topicId(), partition))));
        boolean isLast = request.shareSessionEpoch() == ShareSessions.LAST;
        if (isLast) {
            group.release(request.memberId());
        }
        CompletableFuture<ShareFetchResponse> answer = new CompletableFuture<>();
        answerOrWait(new Pending(
                request,
                caller,
                group,
                isLast ? Set.of() : partitions,
                acknowledged,
                System.nanoTime()
                        + (isLast ? 0 : Duration.ofMillis(request.maxWaitMs()).toNanos()),
                answer));
        return answer;
    }

    /** Clients begin another session, but give up when they find the error in their partitions. */
    private static CompletionStage<ShareFetchResponse> noSession(KafkaError error) {
        return CompletableFuture.completedFuture(
                new ShareFetchResponseBuilder().errorCode(error.code()).build());
    }

    private KafkaError acknowledge(ShareGroup group, String memberId, TopicIdPartition id, FetchPartition partition) {
        return shares.acknowledge(
                group,
                id,
                partition.acknowledgementBatches(),
                (records, batch) -> records.acknowledge(
                        memberId, batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
    }

    private void answerOrWait(Pending fetch) {
        Map<TopicIdPartition, PartitionData> found = read(fetch);
        boolean isWorthIt = found.values().stream()
                .anyMatch(
                        data -> data.errorCode() != 0 || !data.acquiredRecords().isEmpty());
        if (isWorthIt || System.nanoTime() - fetch.deadline() >= 0) {
            fetch.answer().complete(answer(fetch.group(), found));
        } else {
            Future<?> unused = access.groups().after(PERIOD, () -> answerOrWait(fetch));
        }
    }

    private Map<TopicIdPartition, PartitionData> read(Pending fetch) {
        Map<TopicIdPartition, PartitionData> found = new LinkedHashMap<>();
        int room = fetch.request().maxRecords();
        for (TopicIdPartition id : fetch.partitions()) {
            ShareFetchResponse_PartitionDataBuilder data = new ShareFetchResponse_PartitionDataBuilder()
                    .partitionIndex(id.partition())
                    .records(Records.EMPTY);
            Optional<Partition> partition = topics.find(id.topicId()).flatMap(topic -> topic.partition(id.partition()));
            KafkaError error = partition
                    .map(known -> known.check(fetch.caller().broker(), -1))
                    .orElse(KafkaError.UNKNOWN_TOPIC_ID);
            if (error == KafkaError.NONE && partition.isPresent() && room > 0) {
                room -= acquire(fetch, id, partition.get(), room, data);
            } else if (error != KafkaError.NONE) {
                data.errorCode(error.code());
                partition
                        .map(Partition::leader)
                        .ifPresent(leader -> data.currentLeader(new ShareFetchResponse_LeaderIdAndEpochBuilder()
                                .leaderId(leader.broker())
                                .leaderEpoch(leader.epoch())
                                .build()));
            }
            found.put(id, data.build());
        }
        fetch.acknowledged()
                .forEach((id, error) -> found.compute(
                        id,
                        (any, data) -> (data == null
                                        ? new ShareFetchResponse_PartitionDataBuilder()
                                                .partitionIndex(id.partition())
                                                .records(Records.EMPTY)
                                        : ShareFetchResponse_PartitionDataBuilder.from(data))
                                .acknowledgeErrorCode(error.code())
                                .build()));
        found.entrySet()
                .removeIf(entry -> entry.getValue().errorCode() == 0
                        && entry.getValue().acquiredRecords().isEmpty()
                        && !fetch.acknowledged().containsKey(entry.getKey()));
        return found;
    }

    /** Gives the member whole batches, and says which of their records it may have. */
    private int acquire(
            Pending fetch,
            TopicIdPartition id,
            Partition partition,
            int room,
            ShareFetchResponse_PartitionDataBuilder data) {
        ShareSettings settings = fetch.group().settings();
        SharePartition records = fetch.group()
                .partition(
                        id,
                        () -> settings.begin(partition.log(), access.groups().millis()));
        records.forget(partition.log().startOffset());
        long from = Math.max(records.next(), partition.log().startOffset());
        Optional<Slice> slice = partition.log().read(from, fetch.request().maxBytes(), true, settings.readsCommitted());
        List<Acquired> acquired = new ArrayList<>();
        long count = 0;
        int end = 0;
        boolean isStrict = fetch.request().shareAcquireMode() == RECORD_LIMIT;
        for (RecordBatch batch : slice.map(Slice::records).orElse(Records.EMPTY)) {
            if (count >= room) {
                break;
            }
            if (slice.orElseThrow().isAborted(batch)) {
                records.skip(batch.baseOffset(), batch.lastOffset());
                continue;
            }
            List<Acquired> more = records.acquire(
                    fetch.request().memberId(),
                    batch.baseOffset(),
                    batch.lastOffset(),
                    isStrict ? (int) (room - count) : Integer.MAX_VALUE);
            acquired.addAll(more);
            count += more.stream()
                    .mapToLong(range -> range.last() - range.first() + 1)
                    .sum();
            end = batch.position() + batch.sizeInBytes();
        }
        if (!acquired.isEmpty()) {
            data.records(Records.of(slice.orElseThrow().records().buffer().slice(0, end)));
        }
        data.acquiredRecords(acquired.stream()
                .map(range -> new ShareFetchResponse_AcquiredRecordsBuilder()
                        .firstOffset(range.first())
                        .lastOffset(range.last())
                        .deliveryCount((short) range.deliveries())
                        .build())
                .toList());
        return (int) count;
    }

    private ShareFetchResponse answer(ShareGroup group, Map<TopicIdPartition, PartitionData> found) {
        Map<UUID, List<PartitionData>> byTopic = new TreeMap<>();
        found.forEach((id, data) ->
                byTopic.computeIfAbsent(id.topicId(), any -> new ArrayList<>()).add(data));
        boolean hasMoved =
                found.values().stream().anyMatch(data -> data.currentLeader().leaderId() > 0);
        return new ShareFetchResponseBuilder()
                .acquisitionLockTimeoutMs((int) group.settings().recordLock().toMillis())
                .responses(byTopic.entrySet().stream()
                        .map(topic -> new ShareFetchResponse_ShareFetchableTopicResponseBuilder()
                                .topicId(topic.getKey())
                                .partitions(topic.getValue())
                                .build())
                        .toList())
                .nodeEndpoints(
                        hasMoved
                                ? access.cluster().running().stream()
                                        .map(node -> new ShareFetchResponse_NodeEndpointBuilder()
                                                .nodeId(node.id())
                                                .host(node.host())
                                                .port(node.port())
                                                .build())
                                        .toList()
                                : List.of())
                .build();
    }
}

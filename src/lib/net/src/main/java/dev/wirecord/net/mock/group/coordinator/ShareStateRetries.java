package dev.wirecord.net.mock.group.coordinator;

import dev.wirecord.kafka.ShareAcknowledgeRequest;
import dev.wirecord.kafka.ShareAcknowledgeResponse;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.net.mock.Apis;
import dev.wirecord.net.mock.group.consumer.TopicIdPartition;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Delays acknowledgements while their share coordinator cannot write, because Kafka's partition leaders retry that write. */
final class ShareStateRetries implements Handlers {

    /** The sum of Kafka's backoffs in its five attempts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1 + 2 + 4 + 8 + 16);

    private final Access access;
    private final ShareAccess shares;

    ShareStateRetries(Access access, ShareAccess shares) {
        this.access = access;
        this.shares = shares;
    }

    @Override
    public void serve(Apis apis) {
        if (!access.cluster().isStrict()) {
            return;
        }
        apis.intercept(
                ShareFetchRequest.class,
                ShareFetchResponse.class,
                (request, context, handler) -> delay(request.groupId(), acknowledged(request), handler));
        apis.intercept(
                ShareAcknowledgeRequest.class,
                ShareAcknowledgeResponse.class,
                (request, context, handler) -> delay(request.groupId(), acknowledged(request), handler));
    }

    private static Stream<TopicIdPartition> acknowledged(ShareFetchRequest request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.acknowledgementBatches().isEmpty())
                        .map(partition -> new TopicIdPartition(topic.topicId(), partition.partitionIndex())));
    }

    private static Stream<TopicIdPartition> acknowledged(ShareAcknowledgeRequest request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.acknowledgementBatches().isEmpty())
                        .map(partition -> new TopicIdPartition(topic.topicId(), partition.partitionIndex())));
    }

    private <R> CompletionStage<R> delay(
            @Nullable String groupId, Stream<TopicIdPartition> acknowledged, Supplier<CompletionStage<R>> handler) {
        List<TopicIdPartition> ids = acknowledged.toList();
        return access.await(
                        () -> groupId == null || ids.stream().allMatch(id -> shares.canPersist(groupId, id)), TIMEOUT)
                .thenCompose(canPersist -> handler.get());
    }
}

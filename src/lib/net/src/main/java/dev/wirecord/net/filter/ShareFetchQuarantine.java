package dev.wirecord.net.filter;

import static dev.wirecord.type.Changes.each;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareFetchResponse.PartitionData;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import dev.wirecord.kafka.ShareFetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchResponse_ShareFetchableTopicResponseBuilder;
import dev.wirecord.record.Records;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Handles the ShareFetch responses of a connection on which a filter has failed. Their records stay locked until the broker
 * delivers them again, and each delivery counts towards the limit after which it archives them. Closing the connection would
 * release them, and use up the deliveries within seconds. Thread-safe.
 */
final class ShareFetchQuarantine {

    private record Culprit(UUID topicId, int partition, BatchFault fault) {}

    private static final int MAX_CULPRITS = 16;

    /** The latest batches that a filter could not read. They would fail every response that they come back in. */
    private final Deque<Culprit> culprits = new ArrayDeque<>();

    private volatile boolean isActive;

    boolean isActive() {
        return isActive;
    }

    /**
     * Creates the client's response from one on which the filters have failed. The session continues, and acknowledgements keep
     * their results. No filter has seen the result, so it has only error codes and the ids of the session's partitions.
     */
    synchronized Response fail(Request request, Response failed, @Nullable BatchFault fault) {
        Request plain = request.withCatalog();
        ShareFetchResponse body = (ShareFetchResponse) failed.with(plain).body();
        List<Culprit> matches = fault == null
                ? List.of()
                : body.responses().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(partition -> fault.isIn(partition.records()))
                                .map(partition -> new Culprit(topic.topicId(), partition.partitionIndex(), fault)))
                        .toList();
        if (matches.size() == 1) {
            if (culprits.size() == MAX_CULPRITS) {
                culprits.removeFirst();
            }
            culprits.addAll(matches);
            isActive = true;
        }
        UnaryOperator<PartitionData> failure = partition -> new ShareFetchResponse_PartitionDataBuilder()
                .partitionIndex(partition.partitionIndex())
                .errorCode(
                        partition.acquiredRecords().isEmpty()
                                ? partition.errorCode()
                                : errorOf(partition, fault, !matches.isEmpty()).code())
                .acknowledgeErrorCode(partition.acknowledgeErrorCode())
                .records(Records.EMPTY)
                .build();
        ShareFetchResponse response = new ShareFetchResponseBuilder()
                .errorCode(body.errorCode())
                .acquisitionLockTimeoutMs(body.acquisitionLockTimeoutMs())
                .responses(each(
                        body.responses(),
                        topic -> new ShareFetchResponse_ShareFetchableTopicResponseBuilder()
                                .topicId(topic.topicId())
                                .partitions(each(topic.partitions(), failure))
                                .build()))
                .build();
        return plain.respond(response).with(request);
    }

    /** Makes poll throw unless the failure may pass, so that the application knows before the broker archives the records. */
    private static KafkaError errorOf(PartitionData partition, @Nullable BatchFault fault, boolean isLocated) {
        if (fault != null) {
            return !isLocated || fault.isIn(partition.records()) ? KafkaError.CORRUPT_MESSAGE : KafkaError.NONE;
        }
        boolean isRedelivery = partition.acquiredRecords().stream().anyMatch(range -> range.deliveryCount() > 1);
        return isRedelivery ? KafkaError.CORRUPT_MESSAGE : KafkaError.UNKNOWN_SERVER_ERROR;
    }

    /** Returns the broker's response as the filters get it, with an error instead of the batches that they cannot read. */
    synchronized Response apply(Request request, Response response) {
        Request plain = request.withCatalog();
        ResponseFrame<?> frame = response.with(plain).decode();
        ShareFetchResponse body = (ShareFetchResponse) frame.body();
        ShareFetchResponse changed = ShareFetchResponseBuilder.from(body)
                .responses(each(
                        body.responses(),
                        topic -> ShareFetchResponseBuilder.change(topic)
                                .partitions(each(topic.partitions(), partition -> withhold(topic.topicId(), partition)))
                                .build()))
                .build();
        return Response.encode(plain, frame.header(), changed).with(request);
    }

    private PartitionData withhold(UUID topicId, PartitionData partition) {
        return culprits.stream()
                        .noneMatch(culprit -> culprit.topicId().equals(topicId)
                                && culprit.partition() == partition.partitionIndex()
                                && culprit.fault().isIn(partition.records()))
                ? partition
                : ShareFetchResponseBuilder.change(partition)
                        .errorCode(KafkaError.CORRUPT_MESSAGE.code())
                        .records(Records.EMPTY)
                        .acquiredRecords(List.of())
                        .build();
    }
}

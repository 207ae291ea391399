package dev.wirecord.net.internal.fetch;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.FetchResponseBuilder;
import dev.wirecord.kafka.FetchResponse_FetchableTopicResponseBuilder;
import dev.wirecord.kafka.FetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchRequestBuilder;
import dev.wirecord.kafka.ShareFetchRequest_ForgottenTopicBuilder;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.kafka.ShareFetchResponseBuilder;
import dev.wirecord.kafka.ShareFetchResponse_PartitionDataBuilder;
import dev.wirecord.kafka.ShareFetchResponse_ShareFetchableTopicResponseBuilder;
import dev.wirecord.record.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Edits Fetch and ShareFetch messages so that some topics fail while the session, and with it all other topics, goes on.
 *
 * @param partitions the partitions that fail
 */
public record FailedFetchTopics(Map<TopicKey, List<Integer>> partitions, KafkaError error) {

    /** Replaces the topics' data with the error. The client does not advance, so it gets the same records later. */
    public FetchResponse mark(FetchResponse response) {
        if (response.errorCode() != KafkaError.NONE.code()) {
            return response;
        }
        List<FetchResponse.FetchableTopicResponse> topics = new ArrayList<>(response.responses());
        // A response record that was never encoded can have both the name and the id.
        topics.removeIf(topic -> partitions.containsKey(TopicKey.of(topic.topicId()))
                || partitions.containsKey(new TopicKey(topic.topic(), TopicKey.NO_ID)));
        partitions.forEach((topic, indexes) -> topics.add(new FetchResponse_FetchableTopicResponseBuilder()
                .topic(topic.name())
                .topicId(topic.id())
                .partitions(indexes.stream()
                        .map(index -> new FetchResponse_PartitionDataBuilder()
                                .partitionIndex(index)
                                .errorCode(error.code())
                                .highWatermark(-1)
                                .records(Records.EMPTY)
                                .build())
                        .toList())
                .build()));
        return FetchResponseBuilder.from(response).responses(topics).build();
    }

    /** Replaces the topics' data with the error, which their acknowledgements get too. */
    public ShareFetchResponse mark(ShareFetchRequest request, ShareFetchResponse response) {
        if (response.errorCode() != KafkaError.NONE.code()) {
            return response;
        }
        Map<TopicKey, Set<Integer>> acknowledged = new HashMap<>();
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            Set<Integer> indexes = acknowledged.computeIfAbsent(TopicKey.of(topic.topicId()), any -> new HashSet<>());
            topic.partitions().stream()
                    .filter(partition -> !partition.acknowledgementBatches().isEmpty())
                    .forEach(partition -> indexes.add(partition.partitionIndex()));
        }
        List<ShareFetchResponse.ShareFetchableTopicResponse> topics = new ArrayList<>(response.responses());
        topics.removeIf(topic -> partitions.containsKey(TopicKey.of(topic.topicId())));
        partitions.forEach((topic, indexes) -> topics.add(new ShareFetchResponse_ShareFetchableTopicResponseBuilder()
                .topicId(topic.id())
                .partitions(indexes.stream()
                        .map(index -> failure(
                                index,
                                acknowledged.getOrDefault(topic, Set.of()).contains(index)))
                        .toList())
                .build()));
        return ShareFetchResponseBuilder.from(response).responses(topics).build();
    }

    private ShareFetchResponse.PartitionData failure(int index, boolean isAcknowledged) {
        return new ShareFetchResponse_PartitionDataBuilder()
                .partitionIndex(index)
                .errorCode(error.code())
                .acknowledgeErrorCode((isAcknowledged ? error : KafkaError.NONE).code())
                .records(Records.EMPTY)
                .build();
    }

    /** Takes the topics out of the broker's session, so that it acquires no records that the client would never get. */
    public ShareFetchRequest suspend(ShareFetchRequest request) {
        List<ShareFetchRequest.ForgottenTopic> forgotten = new ArrayList<>(request.forgottenTopicsData());
        if (request.shareSessionEpoch() > 0) {
            partitions.forEach((topic, indexes) -> forgotten.add(new ShareFetchRequest_ForgottenTopicBuilder()
                    .topicId(topic.id())
                    .partitions(indexes)
                    .build()));
        }
        return ShareFetchRequestBuilder.from(request)
                .topics(request.topics().stream()
                        .filter(topic -> !partitions.containsKey(TopicKey.of(topic.topicId())))
                        .toList())
                .forgottenTopicsData(forgotten)
                .build();
    }

    /** Adds partitions to the broker's session again. The client would not, because it has never removed them. */
    public static ShareFetchRequest resume(ShareFetchRequest request, Map<TopicKey, List<Integer>> partitions) {
        ShareFetchAdditions additions = new ShareFetchAdditions();
        partitions.forEach((topic, indexes) -> indexes.forEach(index -> additions.add(topic.id(), index)));
        return additions.moveInto(request);
    }
}

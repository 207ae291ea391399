package org.example.frontend;

import static org.example.frontend.Lists.map;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.*;
import dev.wirecord.kafka.OffsetCommitRequest.OffsetCommitRequestPartition;
import dev.wirecord.kafka.OffsetCommitResponse.*;
import dev.wirecord.kafka.OffsetFetchRequest.*;
import dev.wirecord.kafka.OffsetFetchResponse.*;
import dev.wirecord.net.filter.FilterContext;
import java.util.*;
import java.util.concurrent.CompletionStage;

/** Handles OffsetCommit and OffsetFetch. A stored value is the offset, a space and the consumer's metadata. */
record OffsetApis(Topics topics, StateStore state, GroupApis groups) {

    /** The group comes last, because only it can contain a slash. */
    private static String key(String group, String topic, int partition) {
        return "offset/" + topic + "/" + partition + "/" + group;
    }

    CompletionStage<OffsetCommitResponse> commit(OffsetCommitRequest request, FilterContext context) {
        Group group = groups.group(request.groupId());
        KafkaError error = group.checkCommit(request.memberId(), request.generationIdOrMemberEpoch());
        var results = map(request.topics(), topic -> {
            var partitions = map(
                    topic.partitions(),
                    partition -> OffsetCommitResponsePartition.builder()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(
                                    error == KafkaError.NONE
                                            ? store(request.groupId(), topic.name(), partition)
                                            : error.code())
                            .build());
            return OffsetCommitResponseTopic.builder()
                    .name(topic.name())
                    .partitions(partitions)
                    .build();
        });
        return state.afterCommit(OffsetCommitResponse.builder().topics(results).build());
    }

    private short store(String group, String topic, OffsetCommitRequestPartition commit) {
        try {
            topics.partition(topic, commit.partitionIndex());
        } catch (ApiException e) {
            return e.code;
        }
        String metadata = Objects.requireNonNullElse(commit.committedMetadata(), "");
        state.put(key(group, topic, commit.partitionIndex()), commit.committedOffset() + " " + metadata);
        return KafkaError.NONE.code();
    }

    CompletionStage<OffsetFetchResponse> fetch(OffsetFetchRequest request, FilterContext context) {
        var response = OffsetFetchResponse.builder();
        if (context.apiVersion() >= 8) {
            response.groups(map(
                    request.groups(),
                    group -> OffsetFetchResponseGroup.builder()
                            .groupId(group.groupId())
                            .topics(fetch(group.groupId(), group.topics()))
                            .build()));
        } else {
            // Older versions have the same fields for one group, in other records.
            var queries = request.topics() == null
                    ? null
                    : map(request.topics(), topic -> query(topic.name(), topic.partitionIndexes()));
            response.topics(map(fetch(request.groupId(), queries), OffsetApis::toOldVersion));
        }
        return state.afterCommit(response.build());
    }

    /** Returns the offsets of some partitions, or for null all that the group has committed. */
    private List<OffsetFetchResponseTopics> fetch(String group, List<OffsetFetchRequestTopics> queries) {
        List<OffsetFetchResponseTopics> results = new ArrayList<>();
        for (var query : queries != null ? queries : map(topics.names(), name -> query(name, topics.indexes(name)))) {
            var partitions = query.partitionIndexes().stream()
                    .map(index -> fetch(group, query.name(), index))
                    .filter(partition -> queries != null || partition.committedOffset() >= 0)
                    .toList();
            if (!partitions.isEmpty()) {
                results.add(OffsetFetchResponseTopics.builder()
                        .name(query.name())
                        .partitions(partitions)
                        .build());
            }
        }
        return results;
    }

    private OffsetFetchResponsePartitions fetch(String group, String topic, int index) {
        String[] value = state.get(key(group, topic, index)).orElse("-1 ").split(" ", 2);
        var result = OffsetFetchResponsePartitions.builder().partitionIndex(index);
        return result.committedOffset(Long.parseLong(value[0]))
                .metadata(value[1])
                .build();
    }

    private static OffsetFetchRequestTopics query(String topic, List<Integer> partitions) {
        return OffsetFetchRequestTopics.builder()
                .name(topic)
                .partitionIndexes(partitions)
                .build();
    }

    private static OffsetFetchResponseTopic toOldVersion(OffsetFetchResponseTopics topic) {
        var partitions = map(
                topic.partitions(),
                partition -> OffsetFetchResponsePartition.builder()
                        .partitionIndex(partition.partitionIndex())
                        .committedOffset(partition.committedOffset())
                        .metadata(partition.metadata())
                        .build());
        return OffsetFetchResponseTopic.builder()
                .name(topic.name())
                .partitions(partitions)
                .build();
    }
}

package dev.wirecord.net.mock.topic;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.kafka.DeleteTopicsRequest;
import dev.wirecord.kafka.DeleteTopicsRequest.DeleteTopicState;
import dev.wirecord.kafka.DeleteTopicsRequest_DeleteTopicStateBuilder;
import dev.wirecord.kafka.DeleteTopicsResponse;
import dev.wirecord.kafka.DeleteTopicsResponse.DeletableTopicResult;
import dev.wirecord.kafka.DeleteTopicsResponseBuilder;
import dev.wirecord.kafka.DeleteTopicsResponse_DeletableTopicResultBuilder;
import dev.wirecord.net.mock.Duplicates;
import dev.wirecord.type.Uuids;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles DeleteTopics. A topic that the request names twice, by name or by id, is not deleted. */
final class TopicDeletion {

    private TopicDeletion() {}

    static DeleteTopicsResponse delete(Topics topics, DeleteTopicsRequest request) {
        List<DeleteTopicState> entries = new ArrayList<>(request.topics());
        request.topicNames()
                .forEach(name -> entries.add(new DeleteTopicsRequest_DeleteTopicStateBuilder()
                        .name(name)
                        .build()));
        Set<DeleteTopicState> duplicates = Duplicates.keys(entries, entry -> entry);
        Set<UUID> requestedIds = new HashSet<>();
        entries.stream().filter(entry -> entry.name() == null).forEach(entry -> requestedIds.add(entry.topicId()));
        Set<UUID> alsoByName = new HashSet<>();
        for (DeleteTopicState entry : entries) {
            if (entry.name() != null && !hasId(entry) && !duplicates.contains(entry)) {
                topics.find(entry.name())
                        .map(Topic::id)
                        .filter(requestedIds::contains)
                        .ifPresent(alsoByName::add);
            }
        }
        List<DeletableTopicResult> results = new ArrayList<>();
        for (DeleteTopicState entry : new LinkedHashSet<>(entries)) {
            if ((entry.name() != null) == hasId(entry)) {
                results.add(invalid(entry.name(), entry.topicId(), "exactly one of name and topic id must be set"));
            } else if (duplicates.contains(entry)) {
                results.add(invalid(entry.name(), entry.topicId(), "duplicate topic in the request"));
            } else if (!alsoByName.contains(entry.topicId())) {
                results.add(delete(topics, entry, alsoByName));
            }
        }
        return new DeleteTopicsResponseBuilder().responses(results).build();
    }

    private static boolean hasId(DeleteTopicState entry) {
        return !Uuids.ZERO.equals(entry.topicId());
    }

    private static DeletableTopicResult delete(Topics topics, DeleteTopicState entry, Set<UUID> duplicateIds) {
        Optional<Topic> found = hasId(entry) ? topics.find(entry.topicId()) : topics.find(entry.name());
        if (found.isEmpty()) {
            KafkaError error = hasId(entry) ? KafkaError.UNKNOWN_TOPIC_ID : KafkaError.UNKNOWN_TOPIC_OR_PARTITION;
            return result(entry.name(), entry.topicId()).errorCode(error.code()).build();
        }
        Topic topic = found.get();
        if (duplicateIds.contains(topic.id())) {
            return invalid(topic.name(), topic.id(), "the request has both the name and the id of the topic");
        }
        topics.delete(topic);
        return result(topic.name(), topic.id()).build();
    }

    private static DeletableTopicResult invalid(@Nullable String name, UUID id, String message) {
        return result(name, id)
                .errorCode(KafkaError.INVALID_REQUEST.code())
                .errorMessage(message)
                .build();
    }

    private static DeleteTopicsResponse_DeletableTopicResultBuilder result(@Nullable String name, UUID id) {
        return new DeleteTopicsResponse_DeletableTopicResultBuilder().name(name).topicId(id);
    }
}

package dev.wirecord.net.filter;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.entity.Entity;
import dev.wirecord.kafka.MetadataRequest;
import dev.wirecord.kafka.MetadataRequest.MetadataRequestTopic;
import dev.wirecord.kafka.MetadataResponse;
import dev.wirecord.kafka.MetadataResponse.MetadataResponseTopic;
import dev.wirecord.net.internal.ResolvedIds;
import dev.wirecord.net.internal.TopicNames;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Looks up the names and ids of topics as one filter sees them. A failed lookup is an outage, and never an unknown topic. */
final class TopicLookup {

    private static final ResolvedIds NOTHING = ResolvedIds.of(Map.of());

    private TopicLookup() {}

    /**
     * Returns the topic ids of some entities.
     *
     * @param includesNamed whether to include an id beside a name, which brokers prefer to that name
     */
    static List<UUID> idsOf(List<Entity> entities, boolean includesNamed) {
        List<UUID> ids = new ArrayList<>();
        for (Entity entity : entities) {
            if (includesNamed || entity.name().isEmpty()) {
                entity.topicId().ifPresent(ids::add);
            }
        }
        return ids;
    }

    /** Resolves ids. The stage fails only if the connection closes; any other failure is part of the result. */
    static CompletionStage<ResolvedIds> resolve(FilterContext context, Collection<UUID> ids) {
        if (ids.isEmpty()) {
            return completedFuture(NOTHING);
        }
        // A filter that calls a built-in one may pass a context of its own.
        return context instanceof StepContext own
                ? own.state().topicNames().resolve(ids, own::sendMetadata).thenApply(TopicLookup::requireOpen)
                : context.topicNames(ids).thenApply(ResolvedIds::of);
    }

    /** Resolves ids as {@link #resolve} does, without the cache. */
    static CompletionStage<ResolvedIds> refresh(StepContext context, Collection<UUID> ids) {
        return context.state().topicNames().refresh(ids, context::sendMetadata).thenApply(TopicLookup::requireOpen);
    }

    private static ResolvedIds requireOpen(ResolvedIds resolved) {
        if (resolved.failure() instanceof EarlyResult early) {
            throw early;
        }
        return resolved;
    }

    /** Throws an {@link OutageException} if the lookup of any id has failed. */
    static ResolvedIds requireSuccess(ResolvedIds resolved) {
        if (resolved.failure() != null) {
            throw new OutageException("cannot resolve topic ids", resolved.failure());
        }
        return resolved;
    }

    /**
     * Returns whether a failed lookup fails only its own topics in a request. The clients of other APIs can take an error for a
     * topic as final: a consumer resets its offset after one in OffsetFetch.
     */
    static boolean failsTopicsAlone(Request request) {
        return request.isKafkaApi(ApiKeys.PRODUCE) || Fetches.isFetch(request);
    }

    /** Returns the error for an id without a name. After a failed lookup, it is one that the request's client retries. */
    static KafkaError errorOf(UUID id, ResolvedIds resolved, Request request) {
        KafkaError error = resolved.errorOf(id);
        return error == ResolvedIds.FAILED && request.apiKey() == ApiKeys.PRODUCE
                ? NetworkFailures.PRODUCE_ERROR
                : error;
    }

    /** Logs the failure of a lookup, if any, for a request that continues without those topics. */
    static void logFailure(ResolvedIds resolved, Request request) {
        Throwable failure = resolved.failure();
        if (failure != null) {
            request.codecs()
                    .log()
                    .log(Level.WARNING, "lookup", () -> "Failed to resolve the topic ids of " + request, failure);
        }
    }

    /**
     * Returns the ids of those topics that exist. They are not cached, because a recreated topic has a new id. The stage fails
     * with a rejection if a topic is denied, and with an {@link OutageException} if the lookup fails.
     */
    static CompletionStage<Map<String, UUID>> findIds(FilterContext context, Set<String> names) {
        if (names.isEmpty()) {
            return completedFuture(Map.of());
        }
        MetadataRequest request = MetadataRequest.builder()
                .allowAutoTopicCreation(false)
                .topics(names.stream()
                        .map(name -> MetadataRequestTopic.builder().name(name).build())
                        .toList())
                .build();
        CompletionStage<MetadataResponse> sent = context instanceof StepContext own
                ? own.sendMetadata(request)
                : context.send(request, TopicNames.METADATA_VERSION);
        return context.lookup(sent).thenApply(response -> {
            Map<String, UUID> ids = new HashMap<>();
            for (MetadataResponseTopic topic : response.topics()) {
                String name = topic.name();
                if (name != null && names.contains(name) && exists(topic)) {
                    ids.put(name, topic.topicId());
                }
            }
            if (context instanceof StepContext own) {
                // A second lookup for the response could fail after the broker has stored the records.
                ids.forEach((name, id) -> own.state().topicNames().remember(id, name));
            }
            return ids;
        });
    }

    private static boolean exists(MetadataResponseTopic topic) {
        KafkaError verdict = TopicNames.verdict(topic);
        if (verdict == ResolvedIds.FAILED) {
            throw new OutageException("the Metadata response has no id for topic " + topic.name() + ", and error code "
                    + topic.errorCode());
        }
        if (verdict != KafkaError.NONE && verdict != KafkaError.UNKNOWN_TOPIC_ID) {
            throw EarlyResult.rejection(verdict, null);
        }
        return verdict == KafkaError.NONE;
    }
}

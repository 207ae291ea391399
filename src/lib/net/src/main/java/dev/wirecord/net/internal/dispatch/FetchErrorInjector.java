package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.FetchRequest;
import dev.wirecord.kafka.FetchResponse;
import dev.wirecord.kafka.ShareFetchRequest;
import dev.wirecord.kafka.ShareFetchResponse;
import dev.wirecord.net.internal.InjectedError;
import dev.wirecord.net.internal.fetch.FailedFetchTopics;
import dev.wirecord.net.internal.fetch.SessionPartitions;
import dev.wirecord.net.internal.fetch.TopicKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes the client of one connection notice that a fetch fails. A request that continues a session names only the partitions
 * that changed, and clients merely log a top-level error. To fail a whole request, the client is told that the session is gone,
 * and the full request that follows gets the error. To fail single topics, their partitions are taken from the tracked session.
 */
final class FetchErrorInjector {

    private final ResponseFactory responses;
    private final SessionPartitions fetchSession = new SessionPartitions();
    private final SessionPartitions shareSession = new SessionPartitions();

    /** The topics that are missing from the broker's share session, and those of them that fail in the current request. */
    private final Set<TopicKey> suspended = new HashSet<>();

    private final Set<TopicKey> failing = new HashSet<>();

    private int apiKey;
    private @Nullable KafkaError owed;
    private BooleanSupplier isOwedCancelled = () -> false;

    FetchErrorInjector(ResponseFactory responses) {
        this.responses = responses;
    }

    /** Notes a request of the client, and returns its partitions if it is one of Kafka's own fetch requests. */
    Optional<SessionPartitions> track(PipelineRequest request) {
        int api = request.id().apiKey();
        if (request.exchange().isToken() || (api != ApiKeys.FETCH && api != ApiKeys.SHARE_FETCH)) {
            return Optional.empty();
        }
        Object body;
        try {
            body = request.decode().body();
        } catch (KafkaCodecException e) {
            // A proxy forwards what it cannot decode.
            return Optional.empty();
        }
        if (body instanceof FetchRequest fetch) {
            fetchSession.update(fetch);
            return Optional.of(fetchSession);
        }
        if (body instanceof ShareFetchRequest fetch) {
            shareSession.update(fetch);
            failing.clear();
            suspended.retainAll(
                    fetch.shareSessionEpoch() > 0 ? shareSession.byTopic().keySet() : Set.of());
            return Optional.of(shareSession);
        }
        return Optional.empty();
    }

    /** Returns the error that a request gets because the one before it could not carry it. */
    Optional<KafkaError> owed(Exchange exchange) {
        KafkaError error = owed;
        if (error == null || exchange.id().apiKey() != apiKey) {
            return Optional.empty();
        }
        owed = null;
        // An error must not outlive its rule, and reach the next test.
        return isOwedCancelled.getAsBoolean() ? Optional.empty() : Optional.of(error);
    }

    /** Returns the error for a request now, so that the client comes to see the given one. */
    KafkaError first(RequestEntities entities, KafkaError error) {
        Object request = entities.body();
        if (request instanceof FetchRequest fetch && fetch.sessionEpoch() > 0) {
            return later(ApiKeys.FETCH, entities, error, KafkaError.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (request instanceof ShareFetchRequest fetch && fetch.shareSessionEpoch() > 0) {
            return later(ApiKeys.SHARE_FETCH, entities, error, KafkaError.SHARE_SESSION_NOT_FOUND);
        }
        return error;
    }

    private KafkaError later(int api, RequestEntities entities, KafkaError error, KafkaError now) {
        isOwedCancelled = entities.wereRulesReset();
        apiKey = api;
        owed = error;
        return now;
    }

    /** Fails some topics of a request; empty if it is not one of Kafka's own fetch requests. */
    Optional<CompletionStage<PipelineResponse>> failTopics(
            PipelineRequest request, InjectedError<?> injected, RequestEntities entities, Handler next)
            throws IOException {
        Predicate<TopicKey> fails = topic -> injected.topics().contains(entities.nameOf(topic));
        Object body = request.decode().body();
        if (body instanceof FetchRequest) {
            // A Fetch changes nothing, so the broker may as well see it.
            FailedFetchTopics failed = new FailedFetchTopics(select(fetchSession, fails), injected.error());
            request.requireWholeResponse();
            return Optional.of(next.handle(request)
                    .thenApply(response -> responses.edit(request, response, old -> failed.mark((FetchResponse) old))));
        }
        if (body instanceof ShareFetchRequest fetch) {
            FailedFetchTopics failed = new FailedFetchTopics(select(shareSession, fails), injected.error());
            request.requireWholeResponse();
            PipelineRequest forwarded = request;
            if (!injected.isAfterHandling()) {
                failing.addAll(failed.partitions().keySet());
                suspended.addAll(failing);
                forwarded = request.derive(failed.suspend(fetch));
            }
            return Optional.of(next.handle(forwarded)
                    .thenApply(response ->
                            responses.edit(request, response, old -> failed.mark(fetch, (ShareFetchResponse) old))));
        }
        return Optional.empty();
    }

    /** Returns the request for the broker, with the suspended topics that no longer fail. */
    PipelineRequest resume(PipelineRequest request) {
        if (suspended.size() == failing.size()
                || request.id().apiKey() != ApiKeys.SHARE_FETCH
                || !(request.decode().body() instanceof ShareFetchRequest fetch)) {
            return request;
        }
        Map<TopicKey, List<Integer>> recovered =
                select(shareSession, topic -> suspended.contains(topic) && !failing.contains(topic));
        suspended.retainAll(failing);
        return request.derive(FailedFetchTopics.resume(fetch, recovered));
    }

    private static Map<TopicKey, List<Integer>> select(SessionPartitions session, Predicate<TopicKey> condition) {
        Map<TopicKey, List<Integer>> selected = new HashMap<>();
        session.byTopic().forEach((topic, partitions) -> {
            if (condition.test(topic)) {
                selected.put(topic, partitions.stream().sorted().toList());
            }
        });
        return selected;
    }
}

package dev.wirecord.netty;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.KafkaConnection;
import dev.wirecord.net.KafkaServer;
import dev.wirecord.net.filter.CallRejectedException;
import dev.wirecord.net.filter.Filter;
import dev.wirecord.net.filter.FilterContext;
import dev.wirecord.net.filter.RequestMetrics;
import dev.wirecord.net.filter.Response;
import dev.wirecord.netty.Jobs.JobRequest;
import dev.wirecord.netty.Jobs.JobResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A filter cannot take back a rejection on which one of its stages depends. */
class OwnRejectionTest extends ServiceFixture {

    private static final KafkaError DENIED = KafkaError.POLICY_VIOLATION;
    private static final JobResponse CACHED = new JobResponse(-1);

    private CompletableFuture<JobResponse> call(Host host, Filter... filters) {
        try (KafkaConnection client = to(start(host, List.of(filters))).open()) {
            var call = client.send(new JobRequest(1));
            var _ = call.handle((_, _) -> true).join();
            return call;
        }
    }

    private static Filter serve(Function<FilterContext, CompletionStage<JobResponse>> handler) {
        return Filter.serve(JobRequest.class, (_, context) -> handler.apply(context));
    }

    @ParameterizedTest
    @EnumSource
    void aFallbackDoesNotReplaceIt(Host host) {
        for (Filter handler : List.of(
                serve(context -> context.<JobResponse>reject(DENIED).exceptionally(_ -> CACHED)),
                serve(context -> context.<JobResponse>reject(DENIED, "no").handle((_, _) -> CACHED)),
                serve(context -> CompletableFuture.supplyAsync(() -> false, pool)
                        .thenCompose(_ -> context.<JobResponse>reject(DENIED))
                        .exceptionally(_ -> CACHED)),
                serve(context -> context.<JobResponse>reject(DENIED).exceptionally(failure -> {
                    throw new IllegalStateException(failure);
                })))) {
            assertEquals(DENIED, Calls.errorOf(call(host, handler)::join));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFallbackDoesNotReachTheHandler(Host host) {
        Jobs jobs = new Jobs();
        Filter forwarding = (request, context, next) ->
                context.<Response>reject(DENIED).exceptionallyCompose(_ -> next.send(request));
        Filter wrapping = (request, context, next) -> request.apiKey() == Jobs.API_KEY
                ? context.<Response>reject(DENIED)
                        .exceptionallyCompose(_ -> jobs.handler().filter(request, context, next))
                : jobs.handler().filter(request, context, next);

        assertEquals(DENIED, Calls.errorOf(call(host, forwarding, jobs.handler())::join));
        assertEquals(DENIED, Calls.errorOf(call(host, wrapping)::join));
        assertFalse(jobs.hasNext());
    }

    @Test
    void anUnusedRejectionRejectsNothing() {
        Map<Integer, CompletionStage<JobResponse>> cache = Map.of(1, completedFuture(CACHED));
        Filter handler = serve(context -> cache.getOrDefault(1, context.reject(DENIED)));

        assertEquals(CACHED, call(Host.SERVER, handler).join());
    }

    @Test
    void aFallbackStillReplacesAnException() {
        Filter handler = serve(_ ->
                CompletableFuture.<JobResponse>failedFuture(new IOException()).exceptionally(_ -> CACHED));

        assertEquals(CACHED, call(Host.SERVER, handler).join());
    }

    @Test
    void theMetricsTellARejectionFromAResponseAndAFailure() throws Exception {
        BlockingQueue<RequestMetrics.Outcome> outcomes = new LinkedBlockingQueue<>();
        InetSocketAddress service = start(KafkaServer.service()
                .metrics(metrics -> {
                    if (metrics.apiKey() == Jobs.API_KEY) {
                        outcomes.add(metrics.outcome());
                    }
                })
                .filter(Filter.serveBlocking(JobRequest.class, (request, _) -> switch (request.id()) {
                    case 0 -> CACHED;
                    case 1 -> throw new CallRejectedException(DENIED);
                    default -> throw new IOException();
                })));
        List<RequestMetrics.Outcome> expected = List.of(
                RequestMetrics.Outcome.RESPONDED, RequestMetrics.Outcome.REJECTED, RequestMetrics.Outcome.FAILED);
        try (KafkaConnection client = to(service).open()) {
            for (int id = 0; id < expected.size(); id++) {
                var _ = client.send(new JobRequest(id));

                assertEquals(expected.get(id), outcomes.poll(TIMEOUT_SECONDS, SECONDS));
            }
        }
    }
}

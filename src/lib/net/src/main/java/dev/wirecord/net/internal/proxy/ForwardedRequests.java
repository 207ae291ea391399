package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.net.internal.dispatch.PipelineRequest;
import dev.wirecord.net.internal.dispatch.PipelineResponse;
import dev.wirecord.net.internal.relay.AcksZeroRequests;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The requests of one connection whose responses the upstream broker owes. Thread-safe. */
final class ForwardedRequests {
    /**
     * A request that a response was matched with.
     *
     * @param isOldest false if the broker responds out of order
     */
    record Match(PipelineRequest request, CompletableFuture<PipelineResponse> response, boolean isOldest) {}

    private final Map<PipelineRequest, CompletableFuture<PipelineResponse>> pending = new LinkedHashMap<>();
    private final AcksZeroRequests acksZero = new AcksZeroRequests();

    private boolean isClosed;

    /** Registers a request before it is written, and returns its response. */
    synchronized CompletionStage<PipelineResponse> add(PipelineRequest request) {
        if (isClosed) {
            return PipelineResponse.close().now();
        }
        if (!request.exchange().expectsResponse()) {
            acksZero.add(request.id().correlationId());
            return PipelineResponse.none().now();
        }
        CompletableFuture<PipelineResponse> response = new CompletableFuture<>();
        pending.put(request, response);
        return response;
    }

    /**
     * Finds the request for a response.
     *
     * @param head the size prefix and correlation id
     * @return null for a response to acks=0
     * @throws ProtocolException if there is no such request
     */
    synchronized @Nullable Match match(ByteBuffer head) throws ProtocolException {
        boolean isOldest = true;
        for (Map.Entry<PipelineRequest, CompletableFuture<PipelineResponse>> each : pending.entrySet()) {
            PipelineRequest request = each.getKey();
            if (request.exchange().isToken() || request.id().correlationId() == RequestId.peekResponse(head)) {
                return new Match(request, each.getValue(), isOldest);
            }
            isOldest = false;
        }
        if (acksZero.remove(RequestId.peekResponse(head))) {
            return null;
        }
        throw new ProtocolException("a response matches no in-flight request");
    }

    synchronized void remove(PipelineRequest request) {
        pending.remove(request);
    }

    synchronized List<PipelineRequest> pending() {
        return List.copyOf(pending.keySet());
    }

    /** Returns whether a client's acks=0 request was forwarded, and no response has confirmed its arrival. */
    synchronized boolean hasAcksZero() {
        return !acksZero.isEmpty() || pending.keySet().stream().anyMatch(PipelineRequest::servesAcksZero);
    }

    /** Makes all pending and later requests close the client's connection. */
    void close() {
        List<CompletableFuture<PipelineResponse>> responses;
        synchronized (this) {
            isClosed = true;
            responses = List.copyOf(pending.values());
            pending.clear();
        }
        responses.forEach(response -> response.complete(PipelineResponse.close()));
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.net.internal.dispatch.Request;
import dev.wirecord.net.internal.dispatch.Response;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The requests of one connection whose responses the upstream broker owes. Thread-safe. */
final class ForwardedRequests {
    /**
     * A request that a response was matched with.
     *
     * @param isOldest false if the broker responds out of order
     */
    record Match(Request request, CompletableFuture<Response> response, boolean isOldest) {}

    private final Map<Request, CompletableFuture<Response>> pending = new LinkedHashMap<>();
    private boolean hasAcksZero;
    private boolean isClosed;

    /** Registers a request before it is written, and returns its response. */
    synchronized CompletionStage<Response> add(Request request) {
        if (isClosed) {
            return Response.close().now();
        }
        if (!request.exchange().expectsResponse()) {
            hasAcksZero = true;
            return Response.none().now();
        }
        CompletableFuture<Response> response = new CompletableFuture<>();
        pending.put(request, response);
        return response;
    }

    /**
     * Finds the request for a response.
     *
     * @param head the size prefix and correlation id
     * @throws ProtocolException if there is no such request
     */
    synchronized Match match(ByteBuffer head) throws ProtocolException {
        boolean isOldest = true;
        for (Map.Entry<Request, CompletableFuture<Response>> each : pending.entrySet()) {
            Request request = each.getKey();
            if (request.exchange().isToken() || request.id().correlationId() == RequestId.peekResponse(head)) {
                return new Match(request, each.getValue(), isOldest);
            }
            isOldest = false;
        }
        throw new ProtocolException("a response matches no in-flight request");
    }

    synchronized void remove(Request request) {
        pending.remove(request);
    }

    /** Returns whether a request was forwarded whose arrival no response confirms. */
    synchronized boolean hasAcksZero() {
        return hasAcksZero;
    }

    /** Makes all pending and later requests close the client's connection. */
    void close() {
        List<CompletableFuture<Response>> responses;
        synchronized (this) {
            isClosed = true;
            responses = List.copyOf(pending.values());
            pending.clear();
        }
        responses.forEach(response -> response.complete(Response.close()));
    }
}

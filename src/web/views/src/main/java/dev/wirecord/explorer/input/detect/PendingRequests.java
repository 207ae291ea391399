package dev.wirecord.explorer.input.detect;

import dev.wirecord.conversation.RequestId;
import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.io.BigEndian;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** The requests of one connection that have no response yet. */
final class PendingRequests {

    /** Limits the work for one frame. Clients have five requests in flight by default. */
    private static final int MAX_CANDIDATES = 16;

    /** A request. Two with equal headers are still two requests, so this is not a record. */
    static final class Request {

        final RequestId id;
        final String clientId;

        /** False for Produce with acks=0. */
        final boolean expectsResponse;

        private Request(RequestId id, String clientId, boolean expectsResponse) {
            this.id = id;
            this.clientId = clientId;
            this.expectsResponse = expectsResponse;
        }
    }

    private final Map<Integer, Queue<Request>> byCorrelationId = new HashMap<>();
    private final Set<Request> awaitingResponse = new LinkedHashSet<>();

    /** The latest request with acks=0 for each correlation id, because a faulty server may respond to it. */
    private final Map<Integer, Request> acksZero = new HashMap<>();

    /** Returns the client id of a request; empty if it is null, or if the header is malformed. */
    static String clientId(MessageTree request) {
        return request.header().stream()
                .flatMap(header -> header.children().stream())
                .map(MessageNode::value)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst()
                .orElse("");
    }

    /** Registers a valid request. */
    void add(byte[] frame, MessageTree tree) {
        RequestId id =
                new RequestId(BigEndian.getShort(frame, 4), BigEndian.getShort(frame, 6), BigEndian.getInt(frame, 8));
        boolean hasNoAcks = id.apiKey() == 0
                && tree.body()
                        .flatMap(body -> body.child("Acks"))
                        .filter(acks -> acks.value() instanceof Short value && value == 0)
                        .isPresent();
        Request request = new Request(id, clientId(tree), !hasNoAcks);
        if (hasNoAcks) {
            acksZero.put(id.correlationId(), request);
            return;
        }
        byCorrelationId
                .computeIfAbsent(id.correlationId(), any -> new ArrayDeque<>())
                .add(request);
        awaitingResponse.add(request);
    }

    /** Returns the oldest request with a correlation id; one with acks=0 only if there is no other. */
    Optional<Request> find(int correlationId) {
        return Optional.ofNullable(byCorrelationId.get(correlationId))
                .map(Queue::peek)
                .or(() -> Optional.ofNullable(acksZero.get(correlationId)));
    }

    /** Returns the oldest requests with a correlation id, which a client uses again after it has reconnected. */
    List<Request> findAll(int correlationId) {
        Queue<Request> sameId = byCorrelationId.get(correlationId);
        return sameId == null ? List.of() : oldest(sameId);
    }

    /** Returns the oldest requests that a response with a wrong correlation id may belong to. */
    List<Request> candidates() {
        return oldest(awaitingResponse);
    }

    private static List<Request> oldest(Iterable<Request> requests) {
        List<Request> oldest = new ArrayList<>();
        for (Request request : requests) {
            if (oldest.size() == MAX_CANDIDATES) {
                break;
            }
            oldest.add(request);
        }
        return oldest;
    }

    /** Removes a request from the candidates. A later response with its correlation id still finds it. */
    void removeCandidate(Request request) {
        awaitingResponse.remove(request);
    }

    void remove(Request request) {
        removeCandidate(request);
        acksZero.remove(request.id.correlationId(), request);
        Queue<Request> sameId = byCorrelationId.get(request.id.correlationId());
        if (sameId != null && sameId.remove(request) && sameId.isEmpty()) {
            byCorrelationId.remove(request.id.correlationId());
        }
    }
}

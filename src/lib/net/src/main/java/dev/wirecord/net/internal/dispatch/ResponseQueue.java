package dev.wirecord.net.internal.dispatch;

import dev.wirecord.net.internal.Monitors;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The in-flight requests of one connection, in the order in which their responses must be sent. It elects one thread at a time
 * as the sender, and applies back pressure. Thread-safe; no I/O and no user code runs under its monitor.
 */
final class ResponseQueue {
    private static final long MAX_REQUEST_BYTES =
            Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);
    private static final long MAX_RESPONSE_BYTES = 4L << 20;

    /** An estimate of the objects that track one request. */
    static final int REQUEST_OVERHEAD_BYTES = 1 << 10;

    /** A response whose turn has come. */
    record Ready(PipelineRequest request, PipelineResponse response) {}

    private final int maxInFlight;
    private final int maxForwarded;
    private final MemoryBudget.Account memory;

    /** Requests with acks=0 are not in here, because no later response waits for them. */
    private final Map<PipelineRequest, Optional<PipelineResponse>> due = new LinkedHashMap<>();

    private int inFlight;
    private int served;
    private long requestBytes;
    private long responseBytes;
    private long released;
    private boolean hasSender;
    private @Nullable PipelineRequest sending;
    private boolean acceptsRequests = true;
    private boolean isDiscarding;
    private boolean isFinishing;

    /**
     * Creates an empty queue.
     *
     * @param maxForwarded limits the in-flight requests other than those of concurrent handlers
     */
    ResponseQueue(int maxInFlight, int maxForwarded, MemoryBudget.Account memory) {
        this.maxInFlight = maxInFlight;
        this.maxForwarded = maxForwarded;
        this.memory = memory;
    }

    /** Waits until another request may be handled, and returns false if none ever will be. */
    synchronized boolean awaitCapacity() {
        return Monitors.await(this, () -> !acceptsRequests || isDiscarding || hasCapacity(), Long.MAX_VALUE)
                && acceptsRequests;
    }

    private boolean hasCapacity() {
        return inFlight < maxInFlight
                && inFlight - served < maxForwarded
                && requestBytes < MAX_REQUEST_BYTES
                && hasCapacityForResponse();
    }

    synchronized boolean hasCapacityForResponse() {
        return responseBytes < MAX_RESPONSE_BYTES;
    }

    synchronized boolean acceptsRequests() {
        return acceptsRequests;
    }

    /** Adds a request, and returns false if it expects a response that would be discarded. */
    synchronized boolean add(PipelineRequest request) {
        if (isDiscarding) {
            return !request.exchange().expectsResponse();
        }
        if (isFinishing && request.exchange().expectsResponse()) {
            return false;
        }
        inFlight++;
        requestBytes += request.exchange().frame().remaining();
        if (request.exchange().expectsResponse()) {
            due.put(request, Optional.empty());
        }
        reportMemory();
        return true;
    }

    /** Counts the latest request as {@linkplain PipelineRequest#isServedConcurrently served}. Call it before {@link #complete}. */
    synchronized void countAsServed() {
        served++;
    }

    /** Stores a response, and returns true if the caller has become the sender and must call {@link #next}. */
    synchronized boolean complete(PipelineRequest request, PipelineResponse response) {
        boolean isLast = response instanceof PipelineResponse.Close || request.isLast();
        if (isLast) {
            rejectRequests();
        }
        if (isDiscarding) {
            return false;
        }
        if (!isLast && !request.exchange().expectsResponse()) {
            release(request);
            return false;
        }
        due.put(request, Optional.of(response));
        responseBytes += size(response);
        reportMemory();
        if (hasSender || oldestIfReady() == null) {
            return false;
        }
        hasSender = true;
        return true;
    }

    /** Returns the next response to send, or null, after which the caller is no longer the sender. */
    synchronized @Nullable Ready next() {
        Ready ready = isDiscarding ? null : oldestIfReady();
        hasSender = ready != null;
        sending = ready == null ? null : ready.request();
        return ready;
    }

    private @Nullable Ready oldestIfReady() {
        if (due.isEmpty()) {
            return null;
        }
        Map.Entry<PipelineRequest, Optional<PipelineResponse>> oldest =
                due.entrySet().iterator().next();
        return oldest.getValue()
                .map(response -> new Ready(oldest.getKey(), response))
                .orElse(null);
    }

    /** Removes a response that the sender is done with. */
    synchronized void remove(Ready ready) {
        due.remove(ready.request());
        sending = null;
        responseBytes -= size(ready.response());
        release(ready.request());
    }

    private void release(PipelineRequest request) {
        inFlight--;
        served -= request.isServedConcurrently() ? 1 : 0;
        requestBytes -= request.exchange().frame().remaining();
        released++;
        reportMemory();
        notifyAll();
    }

    private void reportMemory() {
        memory.setQueued(requestBytes + responseBytes + (long) inFlight * REQUEST_OVERHEAD_BYTES);
    }

    private static int size(PipelineResponse response) {
        return response instanceof PipelineResponse.Frame frame ? frame.bytes().remaining() : 0;
    }

    /** Waits until the sender is done with the response to a request, and returns false if no more responses are sent. */
    synchronized boolean awaitSent(PipelineRequest request) {
        return Monitors.await(
                        this, () -> isDiscarding ? !request.equals(sending) : !due.containsKey(request), Long.MAX_VALUE)
                && !isDiscarding;
    }

    /** Waits until no earlier request that matches has an unsent response, or no more responses are sent. */
    synchronized void awaitEarlierResponses(PipelineRequest request, Predicate<PipelineRequest> matches) {
        Monitors.await(
                this,
                () -> isDiscarding
                        || due.keySet().stream().noneMatch(other -> !other.equals(request) && matches.test(other)),
                Long.MAX_VALUE);
    }

    /** Waits until nothing is left to send, and returns false if no response was sent for the length of the timeout. */
    synchronized boolean awaitEmpty(Duration timeout) {
        while (!isDiscarding && !due.isEmpty()) {
            long before = released;
            if (!Monitors.await(this, () -> isDiscarding || released != before, timeout.toNanos())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the requests that are waiting for their responses, except the one that the sender has taken. */
    synchronized List<PipelineRequest> unsent() {
        return due.keySet().stream().filter(request -> !request.equals(sending)).toList();
    }

    synchronized void rejectRequests() {
        acceptsRequests = false;
        notifyAll();
    }

    /** Accepts no more requests that expect a response. */
    synchronized void rejectCalls() {
        isFinishing = true;
    }

    /** Stops handing out responses if {@link #rejectCalls} has left none to send. Returns true for the one call that does so. */
    synchronized boolean discardIfFinished() {
        boolean isFinished = isFinishing && !isDiscarding && due.isEmpty();
        if (isFinished) {
            discardResponses();
        }
        return isFinished;
    }

    synchronized boolean isDiscarding() {
        return isDiscarding;
    }

    /** Stops handing out responses. Requests with acks=0 need none, and are still accepted. */
    synchronized void discardResponses() {
        isDiscarding = true;
        notifyAll();
    }
}

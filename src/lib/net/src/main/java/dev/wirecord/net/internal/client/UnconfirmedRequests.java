package dev.wirecord.net.internal.client;

import dev.wirecord.conversation.Exchange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The written requests that the broker may not have finished, including those with acks=0. Thread-safe. */
final class UnconfirmedRequests {

    /** Omits the frame, so that written records can be garbage-collected. */
    private record Request(int correlationId, boolean expectsResponse) {
        Request(Exchange exchange) {
            this(exchange.id().correlationId(), exchange.expectsResponse());
        }
    }

    private final Deque<Request> written = new ArrayDeque<>();
    private boolean isClosed;

    synchronized void add(List<Exchange> exchanges) {
        if (!isClosed) {
            exchanges.forEach(exchange -> written.add(new Request(exchange)));
        }
    }

    /** Removes a request that got its response, and all before it, because a broker works in order. */
    synchronized void confirm(Exchange exchange) {
        Request request = new Request(exchange);
        if (written.contains(request)) {
            Request oldest;
            do {
                oldest = written.remove();
            } while (!oldest.equals(request));
            notifyAll();
        }
    }

    synchronized int size() {
        return written.size();
    }

    /** Waits until fewer requests are left, or returns false if no response is outstanding that could confirm them. */
    synchronized boolean awaitFewerThan(int count) throws InterruptedException {
        while (written.size() >= count) {
            if (written.stream().noneMatch(Request::expectsResponse)) {
                return false;
            }
            wait();
        }
        return true;
    }

    /** Stops tracking, and releases a waiting thread. */
    synchronized void close() {
        isClosed = true;
        written.clear();
        notifyAll();
    }
}

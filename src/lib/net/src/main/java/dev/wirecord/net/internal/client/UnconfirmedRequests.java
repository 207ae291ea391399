package dev.wirecord.net.internal.client;

import dev.wirecord.conversation.Exchange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/** The written requests that the broker may not have finished, including those with acks=0. Thread-safe. */
final class UnconfirmedRequests {

    /** Omits the frame, so that written records can be garbage-collected. */
    private record Request(int correlationId, boolean expectsResponse, boolean isCustom) {}

    /** How many requests are unconfirmed, and how many of those belong to custom APIs. */
    record Counts(int total, int custom) {}

    private final Set<Integer> customApis;
    private final Deque<Request> written = new ArrayDeque<>();
    private int custom;
    private boolean isClosed;

    UnconfirmedRequests(Set<Integer> customApis) {
        this.customApis = customApis;
    }

    boolean isCustom(Exchange exchange) {
        return exchange.expectsResponse() && customApis.contains(exchange.id().apiKey());
    }

    private Request request(Exchange exchange) {
        return new Request(exchange.id().correlationId(), exchange.expectsResponse(), isCustom(exchange));
    }

    synchronized void add(List<Exchange> exchanges) {
        if (!isClosed) {
            for (Exchange exchange : exchanges) {
                Request request = request(exchange);
                written.add(request);
                custom += request.isCustom() ? 1 : 0;
            }
        }
    }

    /** Removes a request that got its response, and all before it, because a broker works in order. */
    synchronized void confirm(Exchange exchange) {
        Request request = request(exchange);
        if (written.contains(request)) {
            Request oldest;
            do {
                oldest = written.remove();
                custom -= oldest.isCustom() ? 1 : 0;
            } while (!oldest.equals(request));
            notifyAll();
        }
    }

    synchronized Counts counts() {
        return new Counts(written.size(), custom);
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
        custom = 0;
        notifyAll();
    }
}

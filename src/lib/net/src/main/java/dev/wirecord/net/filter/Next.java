package dev.wirecord.net.filter;

import java.util.concurrent.CompletionStage;

/** What comes after a filter: the later filters, and then the broker. */
@FunctionalInterface
public interface Next {

    /**
     * Forwards a request, from any thread. Requests reach the broker in the order of the calls. Only the thread that reads a
     * connection of a proxy, server or mock can block in here, on a rule's delay or a full socket.
     *
     * @return the response; {@link Response#none()} if the request expects none, and {@link Response#disconnect()} if the
     *     connection ends first
     */
    CompletionStage<Response> send(Request request);
}

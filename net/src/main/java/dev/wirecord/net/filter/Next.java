package dev.wirecord.net.filter;

import java.util.concurrent.CompletionStage;

/** What comes after a filter: the later filters, and then the broker. */
@FunctionalInterface
public interface Next {

    /**
     * Forwards a request, from any thread and without blocking. Requests reach the broker in the order of the calls.
     *
     * @return the response; {@link Response#none()} if the request expects none, and {@link Response#disconnect()} if the
     *     connection ends first
     */
    CompletionStage<Response> send(Request request);
}

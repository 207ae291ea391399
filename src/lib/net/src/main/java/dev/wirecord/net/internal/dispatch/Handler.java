package dev.wirecord.net.internal.dispatch;

import java.io.IOException;
import java.util.concurrent.CompletionStage;

/**
 * One stage of a connection's request pipeline: authentication, filters, rules, then a terminal that responds or forwards. A
 * stage responds itself or calls the next one. No stage touches the client's socket: {@link ClientSocket} alone decides
 * ordering, limits and closing.
 */
@FunctionalInterface
public interface Handler {
    /**
     * Handles a request. Calls for one connection come one at a time, in request order, so blocking applies back pressure.
     *
     * @return the response; if the stage fails, the client gets UNKNOWN_SERVER_ERROR
     * @throws IOException to close the connection after the earlier responses, as any other exception does
     */
    CompletionStage<PipelineResponse> handle(PipelineRequest request) throws IOException;

    /** Returns whether the client has yet to authenticate, until which its frames must be small. */
    default boolean awaitsAuthentication() {
        return false;
    }

    /** Returns whether a request belongs in the exchange log. */
    default boolean isLogged(PipelineRequest request) {
        return true;
    }
}

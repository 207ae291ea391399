package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.net.rule.Action;
import dev.wirecord.net.rule.Decision;
import dev.wirecord.net.rule.Moment;
import dev.wirecord.net.rule.RequestContext;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The pipeline stage that applies the user's rules to the requests of one connection. */
public final class RuleChain implements Handler {
    /** What happens after the newest matching rule, if that does not respond itself. */
    public enum Precedence {
        /** The request goes to the terminal. */
        NEWEST_ONLY,
        /** The request goes to the next older rule, and after the oldest to the terminal. */
        FALL_THROUGH
    }

    private final Dispatcher dispatcher;
    private final ResponseFactory responses;
    private final Precedence precedence;
    private final Terminal terminal;
    private final FetchErrorInjector fetchErrors = new FetchErrorInjector();

    /** The last stage of a pipeline. */
    public interface Terminal extends Handler {
        /** Returns whether this stage can respond to an API. */
        boolean serves(int apiKey);
    }

    public RuleChain(Dispatcher dispatcher, Precedence precedence, Terminal terminal) {
        this.dispatcher = dispatcher;
        this.responses = dispatcher.responses();
        this.precedence = precedence;
        this.terminal = terminal;
    }

    @Override
    public CompletionStage<Response> handle(Request request) throws IOException {
        Optional<KafkaError> owed = fetchErrors.owed(request.exchange());
        if (owed.isPresent()) {
            return responses.error(request, owed.get()).now();
        }
        if (request.exchange().isToken() || !dispatcher.hasRules(request.id())) {
            return terminal.handle(request);
        }
        RequestFrame<?> decoded;
        try {
            decoded = request.decode();
        } catch (KafkaCodecException e) {
            // The terminal decides: a proxy forwards the request, a server closes the connection.
            dispatcher.countUndecoded(request, e);
            return terminal.handle(request);
        }
        RequestContext context = request.session().context(decoded.header());
        return apply(request, dispatcher.rules().decideWithContext(decoded.body(), context));
    }

    private CompletionStage<Response> apply(Request request, Iterator<Decision<Object, Object>> decisions)
            throws IOException {
        if (!decisions.hasNext()) {
            return terminal.handle(request);
        }
        Decision<Object, Object> decision = decisions.next();
        Iterator<Decision<Object, Object>> older =
                precedence == Precedence.FALL_THROUGH ? decisions : Collections.emptyIterator();
        request.session().pause(decision.delay());

        Action<Object, Object> action = decision.action();
        if (action instanceof Action.Answer<Object, Object> answer) {
            return answer(request, answer);
        }
        if (action instanceof Action.Fail<Object, Object> fail) {
            return fail(request, fail.error(), older);
        }
        if (action instanceof Action.Disconnect<Object, Object> disconnect) {
            return disconnect(request, disconnect.moment(), older);
        }
        if (action instanceof Action.Change<Object, Object> change) {
            request.requireWholeResponse();
            return apply(request, older).thenApply(response -> change(request, response, change));
        }
        return apply(request, older);
    }

    private static CompletionStage<Response> answer(Request request, Action.Answer<Object, Object> action) {
        try {
            return action.answer().apply(request.decode().body()).thenApply(Response.Body::new);
        } catch (RuntimeException | Error e) { // such as a failed assertion in the rule
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<Response> fail(Request request, KafkaError error, Iterator<Decision<Object, Object>> older)
            throws IOException {
        if (request.id().apiKey() == ApiKeys.METADATA && (terminal.serves(ApiKeys.METADATA) || older.hasNext())) {
            // Clients ignore a Metadata response without brokers, so the error goes into the real one.
            request.requireWholeResponse();
            return apply(request, older).thenApply(response -> responses.mark(request, response, error));
        }
        return responses
                .error(request, fetchErrors.first(request.decode().body(), error))
                .now();
    }

    private CompletionStage<Response> disconnect(
            Request request, Moment moment, Iterator<Decision<Object, Object>> older) throws IOException {
        request.markLast();
        if (moment == Moment.BEFORE_HANDLING) {
            return Response.close().now();
        }
        request.requireWholeResponse();
        boolean sendsHalf = moment == Moment.INSIDE_ANSWER && request.exchange().expectsResponse();
        return apply(request, older).thenApply(response -> {
            if (sendsHalf && responses.encode(request, response) instanceof Response.Frame frame) {
                return new Response.Close(
                        frame.bytes().slice().limit(frame.bytes().remaining() / 2));
            }
            return Response.close();
        });
    }

    private Response change(Request request, Response response, Action.Change<Object, Object> action) {
        if (response instanceof Response.Body record) {
            return new Response.Body(action.change().apply(request.decode().body(), record.body()));
        }
        if (!(response instanceof Response.Frame frame)) {
            return response;
        }
        ResponseFrame<?> decoded;
        try {
            decoded = request.exchange().response(responses.frames(), frame.bytes());
        } catch (KafkaCodecException e) {
            dispatcher.countUndecoded(request, e);
            return response;
        }
        Object changed = action.change().apply(request.decodeAgain(), decoded.body());
        // A rule that only observes leaves the broker's bytes as they are.
        return changed == decoded.body() ? response : responses.encode(request, decoded.header(), changed);
    }
}

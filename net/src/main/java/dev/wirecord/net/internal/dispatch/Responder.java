package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.net.rule.Action;
import dev.wirecord.net.rule.Decision;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Answers the requests of one connection in a broker's place. A request that fails is answered with an error, never left open. */
public final class Responder {

    private static final Logger LOG = System.getLogger(Responder.class.getName());

    private final ClientSocket client;
    private final ResponseFactory answers;
    private final Executor threads;

    /** The one that reads requests: it may wait until the client has taken an answer. */
    private final Thread reader = Thread.currentThread();

    /** Answers a client, whose requests are read by the calling thread. */
    public Responder(ClientSocket client, ResponseFactory answers, Executor threads) {
        this.client = client;
        this.answers = answers;
        this.threads = threads;
    }

    /** The request's record. */
    public Object request(Exchange exchange) {
        return answers.request(exchange);
    }

    /** What the newest rule says about a request, after the delay that it asks for. */
    public Decision<Object, Object> decide(Exchange exchange) throws IOException {
        Iterator<Decision<Object, Object>> decisions = answers.decide(exchange);
        Decision<Object, Object> decision = decisions.hasNext() ? decisions.next() : Decision.pass();
        pause(decision.delay());
        return decision;
    }

    /** Waits, and with it all that the client sends afterwards. */
    public static void pause(Duration delay) throws IOException {
        // To sleep for no time at all hands the core to others, which costs a request more than all the rest.
        if (delay.isZero()) {
            return;
        }
        try {
            Thread.sleep(delay.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("closed while a request was delayed", e);
        }
    }

    /** Answers as a rule says. */
    public void answer(Exchange exchange, Action.Answer<Object, Object> action) {
        answer(exchange, respond(action, answers.request(exchange)));
    }

    /** What a rule answers, or what went wrong in it. */
    public static CompletionStage<Object> respond(Action.Answer<Object, Object> action, Object request) {
        try {
            return action.answer().apply(request).thenApply(response -> response);
        } catch (RuntimeException | Error e) { // such as a failed assertion in the rule
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Answers when the response is there. Whoever completes it, such as a scheduler of the program, does not wait for this
     * client.
     */
    public void answer(Exchange exchange, CompletionStage<Object> response) {
        response.thenApply(body -> answers.encode(exchange, body))
                .whenCompleteAsync((frame, error) -> answer(exchange, frame, error), this::execute);
    }

    private void execute(Runnable task) {
        if (Thread.currentThread() == reader) {
            task.run();
        } else {
            threads.execute(task);
        }
    }

    private void answer(Exchange exchange, ByteBuffer frame, @Nullable Throwable error) {
        try {
            if (error == null) {
                send(exchange, Optional.of(frame));
            } else {
                LOG.log(Level.WARNING, "the answer to " + exchange + " failed", error);
                fail(exchange, KafkaError.UNKNOWN_SERVER_ERROR);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "cannot answer " + exchange, e);
            client.close();
        }
    }

    /** Answers with an error. */
    public void fail(Exchange exchange, KafkaError error) throws IOException {
        send(exchange, answers.fail(exchange, error));
    }

    /** The same response with an error in it. */
    public Object mark(Exchange exchange, Object response, KafkaError error) {
        return answers.mark(exchange, response, error);
    }

    /** A client that cannot be told of an error loses the connection; one that wants no answer gets none. */
    private void send(Exchange exchange, Optional<ByteBuffer> frame) throws IOException {
        if (frame.isEmpty()) {
            client.close();
        } else if (exchange.expectsResponse()) {
            client.answer(exchange, frame.get());
        }
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.internal.dispatch.ClientSocket;
import dev.wirecord.net.internal.dispatch.FetchErrorInjector;
import dev.wirecord.net.internal.dispatch.Responder;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.ProtocolDetector;
import dev.wirecord.net.internal.transport.Transport;
import dev.wirecord.net.rule.Action;
import dev.wirecord.net.rule.Moment;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;

/** One client's connection and the one to its broker, each read by a thread of its own. */
public final class ProxyConnection {

    private static final Logger LOG = System.getLogger(ProxyConnection.class.getName());

    /** Larger answers are passed on while they arrive, where nothing in them can change. */
    private static final int LARGE = 1 << 16;

    private final ClientSocket client;
    private final Transport upstream;
    private final ProxyPort broker;
    private final Responder responder;
    private final ResponseRewriter relay;

    /** What is still to be done with answers that the broker owes. */
    private final Map<Exchange, Action<Object, Object>> actions = new ConcurrentHashMap<>();

    private final FetchErrorInjector sessions = new FetchErrorInjector();

    public ProxyConnection(
            ClientSocket client, Transport upstream, ProxyPort broker, Responder responder, ResponseRewriter relay) {
        this.client = client;
        this.upstream = upstream;
        this.broker = broker;
        this.responder = responder;
        this.relay = relay;
    }

    /** Takes a frame of the client. */
    public void request(ByteBuffer frame) throws IOException {
        Exchange exchange = client.request(frame);
        Responder.pause(broker.delay());
        broker.awaitNotSilent();
        if (exchange.isToken()) {
            upstream.write(exchange.frame());
        } else if (relay.knows(exchange.id())) {
            decide(exchange);
        } else {
            relay.countUndecoded(exchange, null);
            upstream.write(exchange.frame());
        }
    }

    private void decide(Exchange exchange) throws IOException {
        try {
            Optional<KafkaError> owed = sessions.owed(exchange);
            if (owed.isPresent()) {
                responder.fail(exchange, owed.get());
            } else {
                act(exchange, responder.decide(exchange).action());
            }
        } catch (KafkaCodecException e) {
            // What cannot be read is for the broker to judge.
            relay.countUndecoded(exchange, e);
            upstream.write(exchange.frame());
        }
    }

    private void act(Exchange exchange, Action<Object, Object> action) throws IOException {
        if (action instanceof Action.Answer<Object, Object> answer) {
            responder.answer(exchange, answer);
        } else if (action instanceof Action.Fail<Object, Object> fail) {
            fail(exchange, fail.error());
        } else if (action instanceof Action.Disconnect<Object, Object> cut && cut.moment() == Moment.BEFORE_HANDLING) {
            client.close();
        } else {
            forward(exchange, action);
        }
    }

    private void fail(Exchange exchange, KafkaError error) throws IOException {
        if (exchange.id().apiKey() == ApiKeys.METADATA) {
            // Clients ignore a response that names no brokers, so the broker's own gets the error.
            forward(exchange, new Action.Change<>((request, response) -> responder.mark(exchange, response, error)));
        } else {
            responder.fail(exchange, sessions.first(responder.request(exchange), error));
        }
    }

    private void forward(Exchange exchange, Action<Object, Object> action) throws IOException {
        if (!(action instanceof Action.Pass) && exchange.expectsResponse()) {
            actions.put(exchange, action);
        }
        upstream.write(exchange.frame());
        if (action instanceof Action.Disconnect && !exchange.expectsResponse()) {
            client.close();
        }
    }

    /** Relays until the broker closes the connection, which closes both. */
    public void relayResponses() {
        try {
            FrameInput frames = FrameInput.responses(upstream.in());
            while (frames.next(ResponseFactory.LIMITS)) {
                broker.awaitNotSilent();
                if (frames.size() <= LARGE || !pass(frames)) {
                    response(frames.whole());
                }
            }
        } catch (IOException | RejectedExecutionException e) {
            if (ProtocolDetector.isReason(e)) {
                LOG.log(Level.WARNING, "cannot speak with " + broker.upstreams() + ": " + e.getMessage());
            } else {
                LOG.log(Level.DEBUG, "the connection to a broker ended", e);
            }
        } catch (RuntimeException e) {
            // Such as an answer that is none, or a broker for which there is no port.
            LOG.log(Level.WARNING, "closed the connection to " + broker.upstreams(), e);
        } finally {
            client.close();
        }
    }

    /** Passes a large answer on while it arrives, unless a rule or an address needs the whole of it. */
    private boolean pass(FrameInput frames) throws IOException {
        Exchange exchange = client.response(frames.head());
        if (actions.containsKey(exchange) || client.isWatched() || !relay.passesWhileArriving(exchange)) {
            return false;
        }
        client.pass(exchange, out -> relay.pass(exchange, frames, out));
        return true;
    }

    private void response(ByteBuffer frame) throws IOException {
        Exchange exchange = client.response(frame);
        Action<Object, Object> action = actions.getOrDefault(exchange, new Action.Pass<>());
        actions.remove(exchange);
        if (action instanceof Action.Disconnect<Object, Object> cut) {
            if (cut.moment() == Moment.INSIDE_ANSWER) {
                client.writeHalf(frame);
            }
            client.close();
            return;
        }
        ByteBuffer answer;
        try {
            answer = relay.response(exchange, frame, action);
        } catch (RuntimeException | Error e) { // such as a failed assertion in the rule
            responder.answer(exchange, CompletableFuture.failedFuture(e));
            return;
        }
        client.answer(exchange, answer);
    }
}

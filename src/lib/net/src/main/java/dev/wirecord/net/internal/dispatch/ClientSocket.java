package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.Conversation;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.filter.RequestMetrics.Outcome;
import dev.wirecord.net.internal.Monitors;
import dev.wirecord.net.internal.limits.RequestSizes;
import dev.wirecord.net.internal.limits.ResponseSizes;
import dev.wirecord.net.internal.transport.ConnectionLimits;
import dev.wirecord.net.internal.transport.Deadline;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.Transport;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.net.SocketException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.OptionalInt;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs a pipeline on one client's connection: reads its requests, and closes it after the responses that are due. */
public final class ClientSocket {
    private static final Logger LOG = System.getLogger(ClientSocket.class.getName());

    /** A half-close looks like a close, so the wait for responses needs a bound: clients' default request.timeout.ms. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration LINGER = Duration.ofSeconds(1);
    private static final ReadLimits ANY_SIZE = ReadLimits.DEFAULT.withMaxFrameBytes(FrameInput.MAX_FRAME_BYTES);

    private final Transport transport;
    private final ConnectionLimits limits;
    private final Dispatcher dispatcher;
    private final ClientSession session;
    private final Conversation conversation;
    private final ResponseQueue queue;
    private final Responder responder;
    private final Thread reader = Thread.currentThread();
    private boolean isReading = true;

    /** False while the reader is certain to hold no request with acks=0, as in a handler that blocks. */
    private volatile boolean readerMayHoldAcksZero;

    /** Whether the reader has handled all that it has read. */
    private volatile boolean awaitsRequest;

    private volatile boolean isFinishing;

    /** Completes the TLS handshake, if any. The calling thread is the one that reads the requests. */
    public ClientSocket(Transport transport, OptionalInt brokerId, ConnectionLimits limits, Dispatcher dispatcher)
            throws IOException {
        this(transport, brokerId, transport.local().toString()::toString, limits, dispatcher);
    }

    /** Creates a socket whose exchanges name another broker than the local address: a proxy's upstream broker. */
    public ClientSocket(
            Transport transport,
            OptionalInt brokerId,
            Supplier<String> broker,
            ConnectionLimits limits,
            Dispatcher dispatcher)
            throws IOException {
        this.transport = transport;
        this.limits = limits;
        this.dispatcher = dispatcher;
        this.session = new ClientSession(
                transport.remoteAddress(), brokerId, transport.handshake(), transport.activity()::setBusy);
        this.conversation = new Conversation(transport.peer().toString(), broker, InstantSource.system());
        this.queue = new ResponseQueue(
                limits.maxInFlightRequests(),
                dispatcher.filters().isPresent() ? FilterStage.MAX_FORWARDED_REQUESTS : Integer.MAX_VALUE);
        this.responder = new Responder(transport, conversation, queue, dispatcher, this::shutdown);
        responder.adoptCurrentThread();
        transport.onClose(this::stop);
    }

    public ClientSession session() {
        return session;
    }

    /** Handles requests until the connection ends. */
    public void serve(Handler pipeline) throws IOException {
        serve(pipeline, () -> {});
    }

    /**
     * Handles requests until the connection ends.
     *
     * @param onEndOfInput runs if the client closes its side, before the remaining responses are sent
     */
    public void serve(Handler pipeline, Runnable onEndOfInput) throws IOException {
        dispatcher.connections().add(this);
        try {
            readRequests(pipeline, onEndOfInput);
        } catch (SocketException e) {
            // After a reset no response can be delivered.
            stop();
            throw e;
        } finally {
            try {
                finish();
            } finally {
                dispatcher.connections().remove(this);
            }
        }
    }

    private void readRequests(Handler pipeline, Runnable onEndOfInput) throws IOException {
        FrameInput frames = FrameInput.requests(transport.in());
        while (queue.acceptsRequests()) {
            readerMayHoldAcksZero = true;
            awaitsRequest = !frames.hasBuffered();
            if (isFinishing) {
                rejectCallsIfCaughtUp();
            }
            boolean hasRequest = frames.next(ANY_SIZE);
            awaitsRequest = false;
            if (!hasRequest) {
                stopReading();
                onEndOfInput.run();
                return;
            }
            if (!queue.awaitCapacity()) {
                return;
            }
            checkSize(frames.size(), pipeline);
            dispatch(frames, pipeline);
        }
    }

    private void checkSize(int size, Handler pipeline) throws ProtocolException {
        if (size > limits.maxRequestBytes()) {
            throw new ProtocolException(
                    "a request of " + size + " bytes exceeds maxRequestBytes of " + limits.maxRequestBytes());
        }
        if (size > RequestSizes.MAX_UNAUTHENTICATED_BYTES && pipeline.awaitsAuthentication()) {
            throw new ProtocolException(RequestSizes.tooLargeBeforeAuthentication(size));
        }
    }

    private void dispatch(FrameInput frames, Handler pipeline) throws IOException {
        PipelineRequest request = new PipelineRequest(
                conversation.request(frames.whole()),
                session,
                dispatcher.responses().frames());
        readerMayHoldAcksZero = !request.exchange().expectsResponse() || frames.hasBuffered();
        if (!queue.add(request)) {
            conversation.abandon(request.exchange());
            dispatcher.log().add(request.exchange());
            dispatcher.finish(request);
            return;
        }
        session.setBusy(true);
        try {
            dispatcher.log().add(request.exchange());
            CompletionStage<PipelineResponse> response = pipeline.handle(request);
            if (request.isServedConcurrently()) {
                queue.countAsServed();
            }
            responder.respond(request, response);
        } catch (IOException | RuntimeException | Error e) {
            if (!(e instanceof IOException) || e instanceof ProtocolException) {
                request.markFailed(Outcome.FAILED);
            }
            responder.respond(request, PipelineResponse.close().now());
            throw e;
        } finally {
            session.setBusy(false);
            // An interrupt that a handler restored would end the next wait. Closing does not rely on the flag.
            Thread.interrupted();
        }
        if (request.isLast()) {
            queue.rejectRequests();
        }
    }

    private synchronized void stopReading() {
        isReading = false;
        notifyAll();
    }

    private void finish() {
        stopReading();
        boolean wasEndedByClient = queue.acceptsRequests();
        if (wasEndedByClient && !queue.awaitEmpty(LINGER)) {
            // Most likely the client is gone, and a test that awaits its request should not wait for the drain timeout.
            queue.unsent().forEach(request -> dispatcher.log().markAbandoned(request.exchange()));
        }
        closeAfterResponses();
        queue.unsent().forEach(dispatcher::finish);
    }

    /** Closes the connection because its upstream has closed. Pending handlers get only the linger time. */
    public void closeSoon() {
        synchronized (this) {
            if (!isReading) {
                // The client ended the connection first, and is owed its responses.
                return;
            }
        }
        queue.rejectRequests();
        queue.awaitEmpty(LINGER);
        shutdown();
    }

    private void closeAfterResponses() {
        queue.rejectRequests();
        if (!queue.awaitEmpty(DRAIN_TIMEOUT)) {
            LOG.log(
                    Level.INFO,
                    "Closed the connection from " + transport.peer()
                            + ": responses were still due after the drain timeout of "
                            + Deadline.seconds(DRAIN_TIMEOUT));
        }
        shutdown();
    }

    /** Closes the output first: closing a socket with unread input would reset it and discard the last responses. */
    private void shutdown() {
        stop();
        transport.shutdownOutput();
        if (!Thread.currentThread().equals(reader) && !awaitReader()) {
            transport.close();
        }
    }

    private synchronized boolean awaitReader() {
        return Monitors.await(this, () -> !isReading, LINGER.toNanos());
    }

    private void stop() {
        queue.rejectRequests();
        queue.discardResponses();
        session.close();
    }

    /**
     * Handles only requests with acks=0 from now on, without delays, and ends the connection if none has arrived for a while.
     * Call it repeatedly until {@link #serve} has returned.
     */
    public void drain(Duration idleTime) {
        responder.discardResponses();
        session.startDraining();
        transport.shutdownInputIfIdle(idleTime);
    }

    /**
     * Takes one step of a graceful close, and returns true once all responses are sent and the output is closed.
     *
     * @param readsBacklog whether the requests that wait in the socket are still handled
     */
    boolean finishCalls(boolean readsBacklog) {
        isFinishing = true;
        if (readsBacklog) {
            rejectCallsIfCaughtUp();
        } else {
            queue.rejectCalls();
        }
        boolean isFinished = queue.discardIfFinished();
        if (isFinished) {
            transport.shutdownOutput();
        }
        return isFinished;
    }

    private void rejectCallsIfCaughtUp() {
        if (awaitsRequest && !transport.hasUnreadInput()) {
            queue.rejectCalls();
        }
    }

    /** Returns false if no request with acks=0 is waiting to be handled. */
    public boolean mayHoldAcksZero() {
        return transport.hasUnreadInput() || readerMayHoldAcksZero;
    }

    /** Lets the calling thread, which serves only this connection, write the responses that it completes. */
    public void adoptCurrentThread() {
        responder.adoptCurrentThread();
    }

    /**
     * Waits until a proxy may forward a request. With filters, its responses are read whether or not the client reads, so only
     * one that {@linkplain ResponseSizes#canBeLarge can be large} may be outstanding among the APIs that the chain limits.
     */
    public void awaitRoomForResponse(PipelineRequest request) {
        if (isSerialized(request)) {
            queue.awaitEarlierResponses(request, this::isSerialized);
        }
    }

    private boolean isSerialized(PipelineRequest request) {
        int apiKey = request.id().apiKey();
        return ResponseSizes.canBeLarge(apiKey)
                && !request.isServedConcurrently()
                && dispatcher.filters().filter(chain -> chain.isLimited(apiKey)).isPresent();
    }

    /** Waits until the response to a request has been written, and returns false if no more responses are sent. */
    public boolean awaitSent(PipelineRequest request) {
        return queue.awaitSent(request);
    }
}

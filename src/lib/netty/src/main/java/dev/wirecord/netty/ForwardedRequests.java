package dev.wirecord.netty;

import dev.wirecord.net.filter.Request;
import dev.wirecord.net.filter.Response;
import dev.wirecord.net.internal.relay.AcksZeroRequests;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Passes the requests that leave the last filter to the next handler, and matches its responses with them. */
final class ForwardedRequests {

    private record Pending(ClientCall call, Request request, CompletableFuture<Response> response) {}

    private record Received(Pending sent, Response response) {}

    private final ChannelHandlerContext ctx;
    private final SerialTasks tasks;
    private final InFlightLimits limits;
    private final Queue<Pending> pending = new ArrayDeque<>(2);
    private final AcksZeroRequests acksZero = new AcksZeroRequests();

    /** Responses that the filters have not got yet. */
    private final Queue<Received> received = new ArrayDeque<>(2);

    private boolean hasNextHandler;
    private boolean needsReadComplete;
    private boolean closed;

    ForwardedRequests(ChannelHandlerContext ctx, SerialTasks tasks, InFlightLimits limits) {
        this.ctx = ctx;
        this.tasks = tasks;
        this.limits = limits;
    }

    /** Forwards a request, after the current task. */
    CompletionStage<Response> send(ClientCall call, Request request) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        tasks.submit(() -> forward(new Pending(call, request, response)));
        return response;
    }

    private void forward(Pending next) {
        if (closed) {
            next.response().complete(Response.disconnect());
            return;
        }
        // Checked until there is one, because a handler can be added at any time.
        hasNextHandler = hasNextHandler || !NoUpstream.appliesTo(ctx);
        if (!hasNextHandler) {
            next.response().complete(NoUpstream.respond(next.request()));
            return;
        }
        ByteBuf frame;
        try {
            frame = frame(next.call(), next.request());
        } catch (RuntimeException | OutOfMemoryError e) {
            next.response().complete(Response.disconnect());
            throw e;
        }
        limits.forwarded(next.call().usage(), frame.readableBytes());
        needsReadComplete = true;
        ctx.fireChannelRead(frame);
        // Even a response that the next handler has just written is only queued behind this task.
        if (next.request().expectsResponse()) {
            pending.add(next);
        } else {
            acksZero.add(next.request().correlationId());
            next.response().complete(Response.none());
        }
    }

    private ByteBuf frame(ClientCall call, Request request) {
        ByteBuffer[] segments = request.buffers();
        // Without a response, only the release of the frame shows that the request has left.
        if (request.expectsResponse() && FrameBuffers.isSmall(segments)) {
            return FrameBuffers.copy(ctx.alloc(), segments);
        }
        call.retain();
        limits.hold(call.usage());
        return FrameBuffers.wrap(ctx.alloc(), segments, () -> {
            call.release();
            // Later, because this runs in the middle of another channel's flush.
            tasks.submitLater(() -> limits.drop(call.usage()));
        });
    }

    /**
     * Gives a frame to the filters that wait for the oldest request's response, now or {@linkplain #deliver later}, and takes
     * ownership of it in any case. Drops a response to acks=0.
     *
     * @throws RuntimeException if it is not that response, or exceeds the limits
     */
    void receive(ByteBuf frame) {
        if (matchAcksZero(frame)) {
            frame.release();
            return;
        }
        Pending oldest = pending.peek();
        if (oldest == null) {
            frame.release();
            throw new IllegalStateException("a response was written, but no forwarded request is waiting for one");
        }
        oldest.call().keep(frame);
        Response response = oldest.request().responseFrom(frame.nioBuffer());
        limits.received(oldest.call().usage(), oldest.request().apiKey(), frame.readableBytes());
        pending.remove();
        if (received.isEmpty() && limits.hasRoomToFilterResponses()) {
            oldest.response().complete(response);
        } else {
            received.add(new Received(oldest, response));
        }
    }

    private boolean matchAcksZero(ByteBuf frame) {
        if (acksZero.isEmpty() || frame.readableBytes() < 2 * Integer.BYTES) {
            return false;
        }
        int id = frame.getInt(frame.readerIndex() + Integer.BYTES);
        return pending.stream().noneMatch(sent -> sent.request().correlationId() == id) && acksZero.remove(id);
    }

    /**
     * Gives one response to the filters, and returns false if there is none that they may have now. Once they have enlarged
     * responses by as much as the limit, they get only those that let the next response be written or a call end.
     *
     * @param next the call whose response is written next
     */
    boolean deliver(@Nullable ClientCall next) {
        if (received.isEmpty()) {
            return false;
        }
        boolean hasRoom = limits.hasRoomToFilterResponses();
        for (Iterator<Received> each = received.iterator(); each.hasNext(); ) {
            Received candidate = each.next();
            ClientCall call = candidate.sent().call();
            if (hasRoom
                    || call.isComplete()
                    || (call.equals(next) && ctx.channel().isWritable())) {
                each.remove();
                candidate.sent().response().complete(candidate.response());
                return true;
            }
        }
        return false;
    }

    /** Ends the requests whose responses the filters have not got with {@link Response#disconnect()}. */
    void discardReceived() {
        for (Received next = received.poll(); next != null; next = received.poll()) {
            next.sent().response().complete(Response.disconnect());
        }
    }

    /** Tells the next handler to flush what it was given, also if that was outside a read. */
    void completeRead(boolean force) {
        if (needsReadComplete || force) {
            needsReadComplete = false;
            ctx.fireChannelReadComplete();
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Ends all unanswered and later requests with {@link Response#disconnect()}. */
    void close() {
        closed = true;
        for (Pending next = pending.poll(); next != null; next = pending.poll()) {
            next.response().complete(Response.disconnect());
        }
    }
}

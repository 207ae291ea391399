package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.Transport;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A client's connection, seen from the side that answers. Any thread may answer; one reads. */
public final class ClientSocket {

    /** Many more than any client sends ahead. A client that never reads its answers is not read either. */
    private static final int MOST_OPEN = 1000;

    public interface FrameHandler {
        void handle(ByteBuffer frame) throws IOException;
    }

    private final Transport wire;
    private final Conversation conversation;
    private final ExchangeLog exchanges;
    private boolean isClosed;

    public ClientSocket(Transport wire, String address, ExchangeLog exchanges) {
        this.wire = wire;
        this.conversation = new Conversation(address);
        this.exchanges = exchanges;
    }

    /** Reads requests until the client has no more to say, or the connection is closed. */
    public void read(ReadLimits limits, FrameHandler handler) throws IOException {
        FrameInput frames = FrameInput.requests(wire.in());
        while (frames.next(limits)) {
            ByteBuffer frame = frames.whole();
            awaitRoom();
            handler.handle(frame);
        }
    }

    /** Reads requests as {@link #read} does, where nobody else speaks with the client. */
    public void serve(ReadLimits limits, FrameHandler handler) throws IOException {
        try {
            read(limits, handler);
        } finally {
            end();
        }
    }

    /** Notes that nothing more is said on either side. */
    public void end() {
        exchanges.end(this);
    }

    /** Waits until there is room for a request. None that came with the last one is handled once the connection is closed. */
    private synchronized void awaitRoom() throws IOException {
        try {
            while (conversation.pending() >= MOST_OPEN && !isClosed) {
                wait();
            }
            if (isClosed) {
                throw new EOFException("closed by this side");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("closed while answers were due", e);
        }
    }

    /** Takes a frame of the client. */
    public Exchange request(ByteBuffer frame) {
        Exchange exchange = conversation.request(frame);
        exchanges.add(exchange, this);
        return exchange;
    }

    /** The request that a broker's frame answers. */
    public Exchange response(ByteBuffer frame) {
        return conversation.response(frame);
    }

    /** Answers a request, once those before it are answered. */
    public synchronized void answer(Exchange exchange, ByteBuffer answer) throws IOException {
        // Taken out and written in one go, or another thread's answers could get between.
        for (ByteBuffer ready : conversation.answer(exchange, answer)) {
            wire.write(ready);
        }
        exchanges.finish(exchange);
        notifyAll();
    }

    /** Whether somebody wants to see whole answers. */
    public boolean isWatched() {
        return exchanges.hasListeners();
    }

    /** What writes an answer while it arrives, and returns a copy where it keeps one. */
    public interface PassingAnswer {
        Optional<ByteBuffer> writeTo(OutputStream out) throws IOException;
    }

    /** Passes an answer on while it arrives, once those before it are answered. */
    public void pass(Exchange exchange, PassingAnswer answer) throws IOException {
        awaitTurn(exchange);
        // Nobody else writes meanwhile, as this answer is the next.
        Optional<ByteBuffer> copy = answer.writeTo(wire.out());
        synchronized (this) {
            for (ByteBuffer ready : conversation.passed(exchange, copy)) {
                wire.write(ready);
            }
            exchanges.finish(exchange);
            notifyAll();
        }
    }

    private synchronized void awaitTurn(Exchange exchange) throws IOException {
        try {
            while (!conversation.isNext(exchange) && !isClosed) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("closed while answers were due", e);
        }
    }

    /** Writes the first half of an answer, as a connection does that breaks. */
    public void writeHalf(ByteBuffer answer) throws IOException {
        wire.write(answer.duplicate().limit(answer.position() + answer.remaining() / 2));
    }

    public void close() {
        wire.close();
        endWaiting();
    }

    private synchronized void endWaiting() {
        isClosed = true;
        notifyAll();
    }
}

package dev.wirecord.net.internal.dispatch;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A request or raw SASL token on its way through the pipeline. It is decoded only if a stage needs that. Thread-safe. */
public final class Request {
    private final Exchange exchange;
    private final ClientSession session;
    private final Frames frames;

    private volatile @Nullable RequestFrame<?> decoded;
    private volatile boolean isLast;
    private volatile boolean needsWholeResponse;
    private final AtomicBoolean isUndecodable = new AtomicBoolean();

    Request(Exchange exchange, ClientSession session, Frames frames) {
        this.exchange = exchange;
        this.session = session;
        this.frames = frames;
    }

    public Exchange exchange() {
        return exchange;
    }

    public RequestId id() {
        return exchange.id();
    }

    public ClientSession session() {
        return session;
    }

    /**
     * Returns the header and the record.
     *
     * @throws KafkaCodecException if the request cannot be decoded
     */
    public RequestFrame<?> decode() {
        RequestFrame<?> known = decoded;
        if (known == null) {
            known = exchange.request(frames);
            decoded = known;
        }
        return known;
    }

    /** Decodes a new record, because user code may have consumed the buffers of the one from {@link #decode}. */
    Object decodeAgain() {
        return exchange.request(frames).body();
    }

    /** Closes the connection after the response to this request. No further request is read. */
    public void markLast() {
        isLast = true;
    }

    boolean isLast() {
        return isLast;
    }

    /** Prevents a {@link Response.Streamed}, for a stage that will read or drop the response. */
    void requireWholeResponse() {
        needsWholeResponse = true;
    }

    public boolean needsWholeResponse() {
        return needsWholeResponse;
    }

    /** Notes that the request or its response cannot be decoded, and returns false if that was known. */
    boolean markUndecodable() {
        return !isUndecodable.getAndSet(true);
    }

    @Override
    public String toString() {
        return exchange.toString();
    }
}

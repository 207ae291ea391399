package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.ResponseFrame;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request and the response that the client received. Both are kept as frames and decoded on demand. An exchange is equal only
 * to itself.
 *
 * <p>{@link #frame} and {@link #answer()} return a new big-endian view on each call. The views share their bytes with the
 * buffers that were passed to the {@link Conversation}, so do not modify their content.
 */
public final class Exchange {

    private record Response(@Nullable ByteBuffer frame, Instant time) {}

    private final String client;
    private final String broker;
    private final RequestId id;
    private final ByteBuffer frame;
    private final FrameKind kind;
    private final boolean expectsResponse;
    private final Instant time;
    private volatile @Nullable Response completion;

    Exchange(
            String client,
            String broker,
            RequestId id,
            ByteBuffer frame,
            FrameKind kind,
            boolean expectsResponse,
            Instant time) {
        this.client = client;
        this.broker = broker;
        this.time = time;
        this.id = id;
        this.frame = frame.duplicate();
        this.kind = kind;
        this.expectsResponse = expectsResponse;
    }

    /** Returns the client's name in its {@link Conversation}, usually its address. */
    public String client() {
        return client;
    }

    /**
     * Returns the broker's address as {@code host:port}. A proxy reports the upstream broker that it was connected to when the
     * request arrived.
     *
     * @return empty if the address is unknown, as in a recording of format 1
     */
    public Optional<String> broker() {
        return broker.isEmpty() ? Optional.empty() : Optional.of(broker);
    }

    /** Returns the API key, API version and correlation id; all three are -1 for a {@linkplain #isToken token}. */
    public RequestId id() {
        return id;
    }

    /** Returns the time at which the request arrived. */
    public Instant time() {
        return time;
    }

    /** Returns the request frame, with its size prefix. */
    public ByteBuffer frame() {
        return frame.duplicate();
    }

    /**
     * Returns whether the frame is a raw SASL token, which has no header and whose response is another token. Frames that look
     * like no request count as tokens even if no handshake was seen.
     */
    public boolean isToken() {
        return kind == FrameKind.TOKEN;
    }

    /** Returns whether any byte of the frame can be part of a raw SASL token. */
    boolean mayBeToken() {
        return kind != FrameKind.REQUEST;
    }

    /** Returns false for a Produce request with {@code acks=0}, which gets no response. */
    public boolean expectsResponse() {
        return expectsResponse;
    }

    /**
     * Returns the response frame that was passed to {@link Conversation#answer}, with its size prefix.
     *
     * @return empty while the request is in flight, and for a response that was {@linkplain Conversation#passed streamed} without a copy
     */
    public Optional<ByteBuffer> answer() {
        return Optional.ofNullable(completion).map(Response::frame).map(ByteBuffer::duplicate);
    }

    boolean hasResponse() {
        return completion != null;
    }

    /** Returns the time from the request to the response; empty without a response. */
    public Optional<Duration> latency() {
        return Optional.ofNullable(completion).map(response -> Duration.between(time, response.time()));
    }

    void complete(@Nullable ByteBuffer frameForClient, Instant when) {
        ByteBuffer view = frameForClient == null ? null : frameForClient.duplicate();
        // The clock may have been set back meanwhile.
        completion = new Response(view, when.isBefore(time) ? time : when);
    }

    /**
     * Decodes the request.
     *
     * @throws dev.wirecord.error.KafkaCodecException as {@link Frames#decodeRequest} does
     */
    public RequestFrame<?> request(Frames frames) {
        try {
            return frames.decodeRequest(frame());
        } catch (MalformedMessageException e) {
            // The reason quotes bytes, such as those misread as a length, and servers log it.
            throw mayBeToken() || Secrets.areIn(id.apiKey())
                    ? e.at("malformed data, not quoted because it may be secret", e.offset(), e.remaining())
                    : e;
        }
    }

    /**
     * Decodes a response to this request.
     *
     * @throws CallFailedException if the server has failed a call of a custom API
     * @throws dev.wirecord.error.KafkaCodecException as {@link Frames#decodeResponse} does
     */
    public ResponseFrame<?> response(Frames frames, ByteBuffer response) {
        return frames.decodeResponse(response.duplicate(), id.apiKey(), id.apiVersion());
    }

    /** Returns the request id, unless its bytes may be part of a SASL token. */
    @Override
    public String toString() {
        if (kind == FrameKind.AMBIGUOUS) {
            return "a request or SASL token";
        }
        return isToken() ? "a SASL token" : id.toString();
    }
}

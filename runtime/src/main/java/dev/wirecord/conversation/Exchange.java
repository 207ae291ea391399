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
 * A request and the answer that the client got. Both are kept as frames and decoded on request. An exchange is equal only
 * to itself.
 *
 * <p>{@link #frame} and {@link #answer()} return a new big-endian view on each call. The views share their bytes with the
 * buffers that were passed to the {@link Conversation}, so do not modify their content.
 */
public final class Exchange {

    private record Answer(@Nullable ByteBuffer frame, Instant time) {}

    private final String client;
    private final String broker;
    private final RequestId id;
    private final ByteBuffer frame;
    private final FrameKind kind;
    private final boolean expectsResponse;
    private final Instant time;
    private volatile @Nullable Answer answer;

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

    /** What the {@link Conversation} says of the client, such as its address. */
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

    /** The API, its version and the correlation id; all numbers are -1 for a {@linkplain #isToken token}. */
    public RequestId id() {
        return id;
    }

    /** When the request arrived. */
    public Instant time() {
        return time;
    }

    /** The frame of the request, with its size prefix. */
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

    /** Whether a server answers at all: it does not answer a Produce request whose {@code acks} are 0. */
    public boolean expectsResponse() {
        return expectsResponse;
    }

    /**
     * The frame that {@link Conversation#answer} was given, with its size prefix; empty before, and for an answer that was
     * {@linkplain Conversation#passed passed on} without being kept.
     */
    public Optional<ByteBuffer> answer() {
        return Optional.ofNullable(answer).map(Answer::frame).map(ByteBuffer::duplicate);
    }

    boolean isAnswered() {
        return answer != null;
    }

    /** How long it took from the request to the answer; empty without an answer. */
    public Optional<Duration> latency() {
        return Optional.ofNullable(answer).map(given -> Duration.between(time, given.time()));
    }

    void answer(@Nullable ByteBuffer frameForClient, Instant when) {
        ByteBuffer view = frameForClient == null ? null : frameForClient.duplicate();
        // The clock may have been set back meanwhile.
        answer = new Answer(view, when.isBefore(time) ? time : when);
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

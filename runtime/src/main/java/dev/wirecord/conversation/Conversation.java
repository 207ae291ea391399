package dev.wirecord.conversation;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Pairs the requests and responses of one connection. A program between a client and a broker, or on either side,
 * passes it each frame in the order in which they arrive. This also works for unknown APIs.
 *
 * <pre>{@code
 * Exchange asked = conversation.request(frame); // from the client; send it on to the broker
 * Exchange answered = conversation.response(answer); // from the broker; look at it, or change it
 * conversation.answer(answered, answer).forEach(this::send);
 * }</pre>
 *
 * <p>A frame is the bytes between a buffer's position and limit at the time of the call. The caller keeps the buffer's position,
 * limit and byte order, and may change them afterwards, for example by writing the buffer to a channel. The bytes are shared, not
 * copied: do not overwrite or release them while the exchange is open or in use. Pass a copy of a pooled or reused buffer.
 *
 * <p>Safe for use by many threads. Where more than one of them writes to the client, such as one for each direction, each
 * calls {@link #answer} and writes what it returns under one lock. Otherwise an answer can overtake those before it.
 */
public final class Conversation {

    private static final int FIRST_FLEXIBLE_PRODUCE = 9;
    private static final int FIRST_TRANSACTIONAL_PRODUCE = 3;

    /** More than the header of a request and a transactional id can take. */
    private static final int MOST_BYTES_BEFORE_ACKS = 1 << 17;

    private final String client;
    private final Supplier<String> broker;
    private final InstantSource clock;
    private final ArrayDeque<Exchange> open = new ArrayDeque<>();
    private final SaslTokens tokens = new SaslTokens();

    /** Creates a conversation with a client that needs no name. */
    public Conversation() {
        this("");
    }

    /**
     * Creates a conversation without any frames.
     *
     * @param client what its exchanges say of the client, such as its address
     */
    public Conversation(String client) {
        this(client, InstantSource.system());
    }

    /**
     * Creates a conversation that was held at another time, such as one in a capture.
     *
     * @param client what its exchanges say of the client, such as its address
     * @param clock says when a frame was sent, at the moment that it is given to the conversation
     */
    public Conversation(String client, InstantSource clock) {
        this(client, () -> "", clock);
    }

    /**
     * Creates a conversation whose exchanges also name the broker.
     *
     * @param client identifies the client, usually by its address
     * @param broker returns the broker's {@code host:port}, or an empty string if it is unknown. It is called for each request,
     *     because a proxy can fail over to another broker
     * @param clock returns the timestamp of the frame that is being passed to the conversation
     */
    public Conversation(String client, Supplier<String> broker, InstantSource clock) {
        this.client = Objects.requireNonNull(client, "client");
        this.broker = Objects.requireNonNull(broker, "broker");
        this.clock = Objects.requireNonNull(clock, "clock");
    }

    /**
     * Takes the next frame of the client.
     *
     * @param frame the frame with its size prefix, whose bytes the exchange shares
     * @throws MalformedMessageException when the frame is too short for a request
     */
    public synchronized Exchange request(ByteBuffer frame) {
        FrameKind kind = tokens.next(frame);
        if (kind == FrameKind.TOKEN) {
            Exchange token = new Exchange(client, broker.get(), new RequestId(-1, -1, -1), frame, kind, true, clock.instant());
            open.add(token);
            return token;
        }
        RequestId id = RequestId.peek(frame);
        Exchange exchange = new Exchange(
                client, broker.get(), id, frame, kind, expectsResponse(id, frame), clock.instant());
        if (exchange.expectsResponse()) {
            open.add(exchange);
        }
        tokens.request(id, frame);
        return exchange;
    }

    /**
     * Finds the request that a frame of the server answers.
     *
     * @param frame the frame with its size prefix
     * @throws MalformedMessageException when the frame is too short for a response, or does not answer an open request
     */
    public synchronized Exchange response(ByteBuffer frame) {
        for (Exchange each : open) {
            if (!each.isAnswered() && (each.isToken() || isAnswerTo(each, frame))) {
                tokens.response(each.id(), frame);
                return each;
            }
        }
        throw new MalformedMessageException(
                "a response to request " + RequestId.peekResponse(frame) + ", which is not open", 4, frame.remaining());
    }

    private static boolean isAnswerTo(Exchange exchange, ByteBuffer frame) {
        return exchange.id().correlationId() == RequestId.peekResponse(frame);
    }

    /**
     * Answers a request, with the server's frame or another one. Clients read answers in the order of their requests, so an
     * answer waits for those before it.
     *
     * @return the frames that are to be sent to the client now, in this order
     * @throws IllegalArgumentException when the exchange is not open
     */
    public synchronized List<ByteBuffer> answer(Exchange exchange, ByteBuffer frame) {
        if (exchange.isAnswered() || !open.contains(exchange)) {
            throw new IllegalArgumentException(exchange + " is not open");
        }
        // A server creates its responses itself, so they never pass through response().
        tokens.response(exchange.id(), frame);
        exchange.answer(frame, clock.instant());
        return ready();
    }

    private List<ByteBuffer> ready() {
        List<ByteBuffer> ready = new ArrayList<>(1);
        for (Exchange oldest = open.peek(); oldest != null && oldest.isAnswered(); oldest = open.peek()) {
            oldest.answer().ifPresent(ready::add);
            open.remove();
        }
        return ready;
    }

    /** Whether the client gets the answer to this request next, so that a large one can be passed on while it arrives. */
    public synchronized boolean isNext(Exchange exchange) {
        return open.peek() == exchange;
    }

    /**
     * Notes that the answer to a request was passed on to the client while it arrived.
     *
     * @param copy the frame for {@link Exchange#answer}, positioned at its size prefix; empty if it was not kept
     * @return the frames that are to be sent to the client now, in this order
     * @throws IllegalArgumentException when it was not the {@linkplain #isNext next} one
     */
    public synchronized List<ByteBuffer> passed(Exchange exchange, Optional<ByteBuffer> copy) {
        if (!isNext(exchange)) {
            throw new IllegalArgumentException(exchange + " is not next");
        }
        exchange.answer(copy.orElse(null), clock.instant());
        open.remove();
        return ready();
    }

    /**
     * Gives up a request whose answer nobody will see, such as one that a capture has missed. Later answers no longer wait for it.
     *
     * @throws IllegalArgumentException when the exchange is not open
     */
    public synchronized void abandon(Exchange exchange) {
        if (exchange.isAnswered() || !open.remove(exchange)) {
            throw new IllegalArgumentException(exchange + " is not open");
        }
    }

    /** How many requests wait for their answer. */
    public synchronized int pending() {
        return open.size();
    }

    private static boolean expectsResponse(RequestId id, ByteBuffer frame) {
        try {
            return id.apiKey() != ApiKeys.PRODUCE || hasAcks(id, frame);
        } catch (MalformedMessageException e) {
            if (isTruncated(frame)) {
                return true;
            }
            throw e;
        }
    }

    /** Returns whether a frame is shorter than its size prefix declares, as in a capture with a snap length. */
    static boolean isTruncated(ByteBuffer frame) {
        return frame.slice().getInt(0) > frame.remaining() - Integer.BYTES;
    }

    private static boolean hasAcks(RequestId id, ByteBuffer frame) {
        int end = Math.min(frame.limit(), frame.position() + MOST_BYTES_BEFORE_ACKS);
        ByteReader in = ByteReader.viewOf(frame.duplicate().limit(end), ReadProfile.KAFKA, ReadLimits.DEFAULT)
                .skip(Integer.BYTES);
        boolean isFlexible = id.apiVersion() >= FIRST_FLEXIBLE_PRODUCE;
        RequestHeader.CODEC.read(in, isFlexible ? 2 : 1);
        if (isFlexible) {
            in.readCompactNullableString();
        } else if (id.apiVersion() >= FIRST_TRANSACTIONAL_PRODUCE) {
            in.readNullableString();
        }
        return in.readInt16() != 0;
    }
}

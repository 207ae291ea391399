package dev.wirecord.net.capture;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.FrameDecoder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection: finds out which side is the client, and pairs its requests with their answers. */
final class CapturedConnection {

    /** What TLS begins with: changed ciphers, alerts, handshakes and data. No frame is as large as they would be. */
    private static final Set<Byte> TLS_RECORDS = Set.of((byte) 0x14, (byte) 0x15, (byte) 0x16, (byte) 0x17);

    private final CodecRegistry registry;
    private final Consumer<Exchange> exchanges;
    private final CaptureLosses losses;
    private final TcpSegment.Side one;
    private final Direction fromOne = new Direction();
    private final Direction fromOther = new Direction();

    private final ArrayDeque<Exchange> open = new ArrayDeque<>();
    private Instant now = Instant.EPOCH;
    private @Nullable Direction client;
    private @Nullable Conversation conversation;

    /** Whether it speaks something else than Kafka's protocol, or hides it. */
    private boolean isForeign;

    CapturedConnection(TcpSegment first, CodecRegistry registry, CaptureLosses losses, Consumer<Exchange> exchanges) {
        this.one = first.source();
        this.registry = registry;
        this.losses = losses;
        this.exchanges = exchanges;
    }

    /** Takes a segment of either side, and says whether it was the last. */
    boolean take(TcpSegment segment) {
        now = segment.time();
        Direction direction = segment.source().equals(one) ? fromOne : fromOther;
        direction.side = segment.source();
        direction.target = segment.target();
        if (segment.isFirst()) {
            direction.isFresh = true;
            client = segment.isAcknowledging() ? opposite(direction) : direction;
        }
        direction.stream.take(segment);
        direction.isOver |= segment.isLast();
        return segment.isReset() || (fromOne.isOver && fromOther.isOver);
    }

    private Direction opposite(Direction direction) {
        return direction == fromOne ? fromOther : fromOne;
    }

    /** Reports the requests without an answer. */
    void end() {
        fromOne.stream.end();
        fromOther.stream.end();
        open.forEach(exchanges);
        open.clear();
    }

    private void request(Direction from, ByteBuffer frame) {
        if (conversation == null) {
            if (!RequestGuess.isKnown(registry, frame)) {
                isForeign = true;
                return;
            }
            conversation = new Conversation(String.valueOf(from.side), () -> String.valueOf(from.target), () -> now);
        }
        Exchange exchange = conversation.request(frame);
        if (exchange.expectsResponse()) {
            open.add(exchange);
        } else {
            exchanges.accept(exchange);
        }
    }

    private void response(ByteBuffer frame) {
        if (conversation == null) {
            return;
        }
        Exchange exchange;
        try {
            exchange = conversation.response(frame);
        } catch (MalformedMessageException e) {
            // Its request was sent before the capture began.
            return;
        }
        // Brokers answer in order, so the capture has missed the answers to those before.
        for (Exchange missed = open.poll(); missed != null && missed != exchange; missed = open.poll()) {
            conversation.abandon(missed);
            exchanges.accept(missed);
        }
        conversation.answer(exchange, frame);
        exchanges.accept(exchange);
    }

    /** What one side says, cut into frames once it is known where one begins. */
    private final class Direction implements TcpStream.Receiver {

        private final TcpStream stream = new TcpStream(this);
        private TcpSegment.@Nullable Side side;
        private TcpSegment.@Nullable Side target;
        private @Nullable FrameDecoder frames;
        private boolean isOver;

        /** Whether the capture has the connection from its first byte on. */
        private boolean isFresh;

        @Override
        public void data(ByteBuffer bytes, boolean isWhole) {
            if (frames == null && isWhole && isEncrypted(bytes)) {
                isForeign = true;
                losses.addEncrypted();
            }
            if (isForeign || (frames == null && !isFresh && !(isWhole && begins(bytes)))) {
                return;
            }
            if (frames == null) {
                frames = new FrameDecoder();
                isFresh = false;
            }
            try {
                for (ByteBuffer frame : frames.feed(bytes)) {
                    if (client == this) {
                        request(this, frame);
                    } else {
                        response(frame);
                    }
                }
            } catch (MalformedMessageException e) {
                frames = null;
            }
        }

        private boolean isEncrypted(ByteBuffer bytes) {
            return !isForeign && bytes.remaining() > 2 && TLS_RECORDS.contains(bytes.get(0)) && bytes.get(1) == 3;
        }

        /** Whether a segment begins with a frame. Where nobody has seen the connection begin, who asks is the client. */
        private boolean begins(ByteBuffer bytes) {
            if ((client == null || client == this) && RequestGuess.isRequest(registry, bytes)) {
                client = this;
                return true;
            }
            return client != null && client != this && isAnswer(bytes);
        }

        private boolean isAnswer(ByteBuffer bytes) {
            return bytes.remaining() >= 2 * Integer.BYTES
                    && open.stream()
                            .map(Exchange::id)
                            .mapToInt(RequestId::correlationId)
                            .anyMatch(id -> id == bytes.getInt(Integer.BYTES));
        }

        @Override
        public void gap(long bytes) {
            if (frames != null) {
                losses.addMissing(bytes);
                frames = null;
            }
        }
    }
}

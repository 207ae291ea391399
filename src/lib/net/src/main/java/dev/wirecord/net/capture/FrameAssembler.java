package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Splits a stream into frames, starting at a frame boundary. Missing bytes inside a frame cost only the rest of that frame. */
final class FrameAssembler {

    /** A size prefix alone allocates no more than this. */
    private static final int INITIAL_CAPACITY = 1 << 14;

    /** Covers Kafka's default limits for a batch, so that most large frames are not copied again. */
    private static final int DEFAULT_BATCH_LIMIT = (1 << 20) + (1 << 16);

    private static final int GROWTH = 4;
    private static final byte[] NO_BYTES = {};

    /** Takes the frames of one direction. */
    interface Receiver {

        /**
         * Takes a frame, or the part before its first missing byte.
         *
         * @param time when the last of its packets was captured
         * @param ack the acknowledgment number of its first packet
         * @return false if the frame is malformed, so that the boundary cannot be trusted
         */
        boolean frame(ByteBuffer frame, Instant time, int ack);
    }

    /** Takes a size prefix that is out of range. */
    interface InvalidSizeListener {

        /**
         * Takes the size prefix.
         *
         * @param rest the bytes that follow it in its packet
         */
        void accept(int size, Chunk rest, Instant time);
    }

    private final Receiver receiver;
    private final InvalidSizeListener onInvalidSize;
    private int size;

    /** The number of bytes of the current frame that have passed, including missing ones. */
    private int passed;

    private byte[] frame = NO_BYTES;
    private int captured;
    private int ack;
    private Instant time = Instant.MIN;

    FrameAssembler(Receiver receiver, InvalidSizeListener onInvalidSize) {
        this.onInvalidSize = onInvalidSize;
        this.receiver = receiver;
    }

    long bufferedBytes() {
        return frame.length;
    }

    /** Returns the size of the current frame with its size prefix; 0 between frames and inside the prefix. */
    int frameBytes() {
        return passed < Integer.BYTES ? 0 : Integer.BYTES + size;
    }

    /** Returns how many bytes of the current frame were sent, including those that the capture lacks. */
    int sentBytes() {
        return passed;
    }

    /** Takes a chunk, and returns null, or the rest of the chunk if the frame boundary is lost. */
    @Nullable Chunk accept(Chunk chunk) {
        ByteBuffer bytes = chunk.bytes();
        int at = 0;
        while (at < bytes.limit()) {
            stamp(chunk);
            if (passed < Integer.BYTES) {
                ack = passed == 0 ? chunk.segment().ack() : ack;
                size = (size << Byte.SIZE) | (bytes.get(at++) & 0xff);
                if (++passed == Integer.BYTES && !start(bytes.limit() - at)) {
                    Chunk rest = chunk.slice(chunk.offset() + at, chunk.end());
                    onInvalidSize.accept(size, rest, time);
                    return rest;
                }
            } else {
                int length = Math.min(bytes.limit() - at, remaining());
                append(bytes, at, length);
                at += length;
            }
            if (passed >= Integer.BYTES && remaining() == 0 && !emit()) {
                return chunk.slice(chunk.offset() + at, chunk.end());
            }
        }
        return chunk.missing() == 0 || skip(chunk) ? null : chunk.slice(chunk.offset() + at, chunk.end());
    }

    private int remaining() {
        return Integer.BYTES + size - passed;
    }

    /** Keeps the latest timestamp, because a frame is complete only when its retransmitted or reordered parts have arrived. */
    private void stamp(Chunk chunk) {
        if (!chunk.isGap() && chunk.segment().time().isAfter(time)) {
            time = chunk.segment().time();
        }
    }

    private boolean start(int available) {
        if (size < 0 || size > FrameChecks.MAX_FRAME_BYTES) {
            return false;
        }
        frame = new byte[Integer.BYTES + Math.min(size, Math.max(available, INITIAL_CAPACITY))];
        ByteBuffer.wrap(frame).putInt(size);
        captured = Integer.BYTES;
        return true;
    }

    private void append(ByteBuffer bytes, int at, int length) {
        if (captured == passed) {
            if (captured + length > frame.length) {
                frame = Arrays.copyOf(
                        frame,
                        Math.min(
                                Integer.BYTES + size,
                                Math.max(captured + length, Math.max(DEFAULT_BATCH_LIMIT, GROWTH * frame.length))));
            }
            bytes.get(at, frame, captured, length);
            captured += length;
        }
        passed += length;
    }

    /** Passes over missing bytes, and returns whether the next size prefix is still ahead. */
    private boolean skip(Chunk chunk) {
        if (passed < Integer.BYTES) {
            return false;
        }
        stamp(chunk);
        boolean isInside = chunk.missing() <= remaining();
        passed += Math.min(chunk.missing(), remaining());
        return remaining() > 0 || (emit() && isInside);
    }

    private boolean emit() {
        ByteBuffer bytes = ByteBuffer.wrap(captured == frame.length ? frame : Arrays.copyOf(frame, captured));
        Instant completed = time;
        frame = NO_BYTES;
        size = 0;
        passed = 0;
        time = Instant.MIN;
        return receiver.frame(bytes, completed, ack);
    }

    /** Emits the frame that the stream ends in, and returns the number of bytes that are too few for that. */
    int finish() {
        if (passed >= Integer.BYTES) {
            emit();
        }
        return passed;
    }
}

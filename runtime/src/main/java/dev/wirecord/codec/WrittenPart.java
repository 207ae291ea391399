package dev.wirecord.codec;

import static java.util.Objects.requireNonNull;

import dev.wirecord.io.ByteWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a codec had written of a message when it failed. The message is written twice more, over different bytes: those that
 * are alike afterwards were written. So codecs need not say how far they came.
 */
final class WrittenPart {

    /** Bytes and records of that length are left out: they may be many, and hold no fields. */
    static final int LEFT_OUT_FROM = 512;

    private static final int LEAST_ROOM = 1 << 10;

    // Enough for millions of fields. Looking for one among more would take memory that the program may not have.
    private static final int MOST_ROOM = 1 << 26;

    private final byte[] bytes;
    private final byte[] others;
    private final int end;
    private int at;

    private WrittenPart(byte[] bytes, byte[] others) {
        this.bytes = bytes;
        this.others = others;
        int last = bytes.length;
        while (last > 0 && bytes[last - 1] != others[last - 1]) {
            last--;
        }
        this.end = last;
    }

    /** Writes the message until it fails as it did before. Null when it is too large for that. */
    static <T> @Nullable WrittenPart of(MessageCodec<T> codec, T message, int version) {
        for (int room = LEAST_ROOM; room <= MOST_ROOM; room *= 4) {
            byte[] bytes = write(codec, message, version, room, (byte) 0);
            if (bytes != null) {
                return new WrittenPart(bytes, requireNonNull(write(codec, message, version, room, (byte) -1)));
            }
        }
        return null;
    }

    /** The bytes after an attempt, or null when there was too little room for it to fail for the reason that counts. */
    private static <T> byte @Nullable [] write(MessageCodec<T> codec, T message, int version, int room, byte before) {
        byte[] filling = new byte[room];
        Arrays.fill(filling, before);
        ByteWriter out = ByteWriter.gathering(LEFT_OUT_FROM);
        out.writeRaw(filling);
        out.clear();
        out.lookForNulls(true);
        out.setTagEncoding(codec.tagEncoding);
        try {
            codec.writeMessage(out, out.begin(0), message, version);
        } catch (RuntimeException e) {
            if (out.makeRoom(e)) {
                return null;
            }
        }
        out.clear();
        out.end(room);
        return out.toByteArray();
    }

    /** Whether nothing was written from here on. */
    boolean isOver() {
        return at >= end;
    }

    /** The next byte, unsigned. */
    int next() {
        return at < bytes.length ? bytes[at++] & 0xff : 0;
    }

    /** Returns the size of a tagged field or the count of a tag section, which are written last, or else {@code ifOpen}. */
    int nextPrefix(int ifOpen) {
        boolean isLeft = isOver() || bytes[at] != others[at];
        if (isLeft) {
            at++;
            return ifOpen;
        }
        return nextUnsignedVarint();
    }

    void skip(int length) {
        at += length;
    }

    /** The next bytes as a big-endian number. */
    int nextInt(int size) {
        int value = 0;
        for (int i = 0; i < size; i++) {
            value = value << 8 | next();
        }
        return size == Short.BYTES ? (short) value : value;
    }

    int nextUnsignedVarint() {
        int value = 0;
        int shift = 0;
        int next;
        do {
            next = next();
            value |= (next & 0x7f) << shift;
            shift += 7;
        } while (next >= 0x80);
        return value;
    }
}

package dev.wirecord.properties;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Changes bytes where a format is weak: at its lengths, varints and tags, and at its end. */
final class ChangedBytes {

    private static final int[] BYTES = {0, 1, 2, 0x7f, 0x80, 0x81, 0xfe, 0xff};
    private static final int[] LENGTHS = {
        -1, -2, 0, 1, 127, 128, 0x7fff, 0x8000, 0xffff, 1 << 24, Integer.MIN_VALUE, Integer.MAX_VALUE
    };

    private final Random random;
    private byte[] bytes;

    private ChangedBytes(byte[] bytes, Random random) {
        this.bytes = bytes.clone();
        this.random = random;
    }

    /** A copy with a change or a few, or sometimes with none. */
    static byte[] of(byte[] bytes, Random random) {
        ChangedBytes changed = new ChangedBytes(bytes, random);
        for (int changes = random.nextInt(4); changes > 0; changes--) {
            changed.change();
        }
        return changed.bytes;
    }

    private void change() {
        int at = random.nextInt(bytes.length + 1);
        switch (random.nextInt(9)) {
            case 0 -> flip(at);
            case 1 -> replace(at, 1, new byte[] {(byte) BYTES[random.nextInt(BYTES.length)]});
            case 2 ->
                replace(
                        at,
                        2,
                        ByteBuffer.allocate(2).putShort((short) length(at)).array());
            case 3 -> replace(at, 4, ByteBuffer.allocate(4).putInt(length(at)).array());
            case 4 -> replace(at, 1, varint(length(at), random.nextInt(3)));
            case 5 -> bytes = Arrays.copyOf(bytes, at);
            case 6 -> replace(at, 1 + random.nextInt(8), new byte[0]);
            case 7 -> replace(at, 0, part());
            default -> bytes = Arrays.copyOf(bytes, bytes.length + 1 + random.nextInt(4));
        }
    }

    private void flip(int at) {
        if (at < bytes.length) {
            bytes[at] ^= (byte) (1 << random.nextInt(8));
        }
    }

    /** A length that is extreme, or nearly that of the rest. */
    private int length(int at) {
        return random.nextBoolean() ? LENGTHS[random.nextInt(LENGTHS.length)] : bytes.length - at - random.nextInt(8);
    }

    /** Bytes of the message itself: tags, elements or names that occur twice. */
    private byte[] part() {
        int from = random.nextInt(bytes.length + 1);
        return Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + 1 + random.nextInt(16)));
    }

    private void replace(int at, int count, byte[] others) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, at);
        out.writeBytes(others);
        int rest = Math.min(bytes.length, at + count);
        out.write(bytes, rest, bytes.length - rest);
        bytes = out.toByteArray();
    }

    /** An unsigned varint with more bytes than it needs. */
    static byte[] varint(int value, int padding) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            out.write((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        for (int i = 0; i < padding; i++) {
            out.write(rest | 0x80);
            rest = 0;
        }
        out.write(rest);
        return out.toByteArray();
    }

    /** The bytes in pieces of any size, some of them empty. */
    static List<ByteBuffer> pieces(byte[] bytes, Random random) {
        List<ByteBuffer> pieces = new ArrayList<>();
        for (int at = 0; at < bytes.length; ) {
            int size = Math.min(bytes.length - at, random.nextInt(random.nextBoolean() ? 3 : 200));
            pieces.add(ByteBuffer.wrap(bytes, at, size).slice());
            at += size;
        }
        return pieces;
    }
}

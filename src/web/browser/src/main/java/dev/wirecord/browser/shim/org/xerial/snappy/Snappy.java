package dev.wirecord.browser.shim.org.xerial.snappy;

import java.io.IOException;

/** Decompresses snappy blocks, with the errors of snappy-java. */
public final class Snappy {

    private Snappy() {}

    /** Asked to see whether the library is there. */
    public static int maxCompressedLength(int length) {
        return 32 + length + length / 6;
    }

    public static int uncompress(byte[] bytes, int offset, int length, byte[] target, int start) throws IOException {
        int end = offset + length;
        int at = offset;
        int size = 0;
        for (int shift = 0; ; shift += 7) {
            size |= (bytes[at] & 0x7f) << shift;
            if (bytes[at++] >= 0) {
                break;
            }
        }
        int out = start;
        int limit = start + size;
        while (at < end) {
            int tag = bytes[at++] & 0xff;
            int more = more(tag);
            if (more > end - at) {
                throw failed();
            }
            int number = 0;
            for (int i = 0; i < more; i++) {
                number |= (bytes[at++] & 0xff) << (8 * i);
            }
            if ((tag & 3) == 0) {
                int literals = more == 0 ? (tag >> 2) + 1 : number + 1;
                if (literals <= 0 || literals > end - at || literals > limit - out) {
                    throw failed();
                }
                System.arraycopy(bytes, at, target, out, literals);
                at += literals;
                out += literals;
            } else {
                boolean isShort = (tag & 3) == 1;
                int copied = isShort ? (tag >> 2 & 7) + 4 : (tag >> 2) + 1;
                int distance = isShort ? (tag & 0xe0) << 3 | number : number;
                if (distance <= 0 || distance > out - start || copied > limit - out) {
                    throw failed();
                }
                for (int i = 0; i < copied; i++, out++) {
                    target[out] = target[out - distance];
                }
            }
        }
        if (out != limit) {
            throw failed();
        }
        return size;
    }

    /** How many bytes belong to a tag: the length of long literals, or the distance of a copy. */
    private static int more(int tag) {
        return switch (tag & 3) {
            case 0 -> Math.max(0, (tag >> 2) - 59);
            case 1 -> 1;
            case 2 -> 2;
            default -> 4;
        };
    }

    private static IOException failed() {
        return new IOException("FAILED_TO_UNCOMPRESS(5)");
    }
}

package dev.wirecord.browser.shim.net.jpountz.lz4;

/** Decompresses LZ4 blocks. */
public final class LZ4SafeDecompressor {

    private static final int LONG = 15;
    private static final int SHORTEST_COPY = 4;

    LZ4SafeDecompressor() {}

    public int decompress(byte[] bytes, int offset, int length, byte[] target, int start, int most) {
        int end = offset + length;
        int at = offset;
        int out = start;
        try {
            while (at < end) {
                int token = bytes[at++] & 0xff;
                int literals = token >> 4;
                if (literals == LONG) {
                    do {
                        literals += bytes[at] & 0xff;
                    } while (bytes[at++] == -1);
                }
                if (literals > end - at || literals > start + most - out) {
                    throw new LZ4Exception("literals are out of bounds");
                }
                System.arraycopy(bytes, at, target, out, literals);
                at += literals;
                out += literals;
                if (at == end) {
                    return out - start;
                }
                int distance = (bytes[at] & 0xff) | (bytes[at + 1] & 0xff) << 8;
                at += 2;
                int copied = token & LONG;
                if (copied == LONG) {
                    do {
                        copied += bytes[at] & 0xff;
                    } while (bytes[at++] == -1);
                }
                copied += SHORTEST_COPY;
                if (distance == 0 || distance > out - start || copied > start + most - out || at > end) {
                    throw new LZ4Exception("match is out of bounds");
                }
                for (int i = 0; i < copied; i++, out++) {
                    target[out] = target[out - distance];
                }
            }
        } catch (IndexOutOfBoundsException e) {
            throw new LZ4Exception("truncated block");
        }
        throw new LZ4Exception("block must end with literals");
    }
}

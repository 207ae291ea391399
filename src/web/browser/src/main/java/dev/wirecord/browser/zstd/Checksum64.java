package dev.wirecord.browser.zstd;

/** The 64-bit xxHash of all bytes of a frame. */
final class Checksum64 {

    private static final long P1 = 0x9e3779b185ebca87L;
    private static final long P2 = 0xc2b2ae3d27d4eb4fL;
    private static final long P3 = 0x165667b19e3779f9L;
    private static final long P4 = 0x85ebca77c2b2ae63L;
    private static final long P5 = 0x27d4eb2f165667c5L;
    /** The first two in sum, without what does not fit. */
    private static final long SUM = 0x60ea27eeadc0b5d6L;

    private static final int STRIPE = 32;

    private final long[] lanes = {SUM, P2, 0, -P1};
    private final byte[] kept = new byte[STRIPE];
    private int keptCount;
    private long total;

    void update(byte[] bytes, int from, int to) {
        total += to - from;
        for (int i = from; i < to; i++) {
            kept[keptCount++] = bytes[i];
            if (keptCount == STRIPE) {
                for (int lane = 0; lane < lanes.length; lane++) {
                    lanes[lane] = round(lanes[lane], number(8 * lane, 8));
                }
                keptCount = 0;
            }
        }
    }

    private static long round(long lane, long input) {
        return Long.rotateLeft(lane + input * P2, 31) * P1;
    }

    private long number(int at, int size) {
        long value = 0;
        for (int i = 0; i < size; i++) {
            value |= (kept[at + i] & 0xffL) << (8 * i);
        }
        return value;
    }

    /** The lower half, which is what a frame has. */
    int value() {
        long hash = total < STRIPE ? P5 : merged();
        hash += total;
        int at = 0;
        for (; at <= keptCount - 8; at += 8) {
            hash = Long.rotateLeft(hash ^ round(0, number(at, 8)), 27) * P1 + P4;
        }
        if (at <= keptCount - 4) {
            hash = Long.rotateLeft(hash ^ number(at, 4) * P1, 23) * P2 + P3;
            at += 4;
        }
        for (; at < keptCount; at++) {
            hash = Long.rotateLeft(hash ^ number(at, 1) * P5, 11) * P1;
        }
        hash = (hash ^ hash >>> 33) * P2;
        hash = (hash ^ hash >>> 29) * P3;
        return (int) (hash ^ hash >>> 32);
    }

    private long merged() {
        long hash = Long.rotateLeft(lanes[0], 1)
                + Long.rotateLeft(lanes[1], 7)
                + Long.rotateLeft(lanes[2], 12)
                + Long.rotateLeft(lanes[3], 18);
        for (long lane : lanes) {
            hash = (hash ^ round(0, lane)) * P1 + P4;
        }
        return hash;
    }
}

package dev.wirecord.compression;

import java.util.ArrayList;
import java.util.List;

/** Gives tests a known state of the pool of decompression buffers. */
public final class Pool {

    private Pool() {}

    /** Removes all buffers from the pool, and returns them. */
    public static List<byte[]> drain() {
        List<byte[]> buffers = new ArrayList<>();
        while (true) {
            byte[] spare = SpareBuffers.take(0, Integer.MAX_VALUE);
            if (spare.length == 0) {
                return buffers;
            }
            buffers.add(spare);
        }
    }
}

package dev.wirecord.net.mock.topic;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Chooses the partition of a key as the Java producer does: by its 32-bit MurmurHash2. */
public final class KeyPartitioner {

    private static final int KAFKA_SEED = 0x9747b28c;
    private static final int MULTIPLIER = 0x5bd1e995;

    private KeyPartitioner() {}

    /** Returns the partition of a key in a topic with that many partitions. */
    public static int partition(byte[] key, int partitions) {
        return (hash(ByteBuffer.wrap(key).order(ByteOrder.LITTLE_ENDIAN)) & Integer.MAX_VALUE) % partitions;
    }

    private static int hash(ByteBuffer key) {
        int hash = KAFKA_SEED ^ key.remaining();
        while (key.remaining() >= Integer.BYTES) {
            int word = key.getInt() * MULTIPLIER;
            hash = (hash * MULTIPLIER) ^ ((word ^ (word >>> 24)) * MULTIPLIER);
        }
        if (key.hasRemaining()) {
            for (int shift = 0; key.hasRemaining(); shift += Byte.SIZE) {
                hash ^= Byte.toUnsignedInt(key.get()) << shift;
            }
            hash *= MULTIPLIER;
        }
        hash = (hash ^ (hash >>> 13)) * MULTIPLIER;
        return hash ^ (hash >>> 15);
    }
}

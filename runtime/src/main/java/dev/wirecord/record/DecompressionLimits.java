package dev.wirecord.record;

/**
 * The largest size to which a compressed batch may decompress. A few hundred bytes can become gigabytes, so a batch is
 * rejected as soon as it exceeds a limit, before more memory is allocated.
 *
 * <p>Limits that a program creates apply to each batch on its own. {@link #DEFAULT} also bounds the batches of a {@code
 * records} field together.
 *
 * @param maxBytes the most bytes that the records of one batch take when decompressed
 * @param maxRatio how many times larger than its compressed bytes a batch may become; it does not apply to the first
 *     {@link #FREE_BYTES}, since a few equal records compress extremely well
 */
public record DecompressionLimits(int maxBytes, int maxRatio) {

    /** 1 MiB: any batch may decompress to this size. */
    public static final int FREE_BYTES = 1024 * 1024;

    /**
     * 100 MiB a batch, as much as a frame may have. The ratio has no limit, as records of zeros become 32,000 times smaller.
     * All batches that one iteration over {@link Records} reads may come to 100 MiB together, or to 100 times the bytes of
     * the field if that is more.
     */
    public static final DecompressionLimits DEFAULT = new DecompressionLimits(100 * 1024 * 1024, Integer.MAX_VALUE);

    private static final long MAX_RATIO_OF_FIELD = 100;

    /** Rejects negative limits. */
    public DecompressionLimits {
        if (maxBytes < 0 || maxRatio < 0) {
            throw new IllegalArgumentException(
                    "maxBytes and maxRatio must not be negative, but were " + maxBytes + " and " + maxRatio);
        }
    }

    /** The most bytes that may come out of a batch with that many compressed bytes. */
    int maxBytesOfBatch(int compressed) {
        return (int) Math.min(maxBytes, Math.max(FREE_BYTES, (long) compressed * maxRatio));
    }

    /** The most bytes that may come out of all batches of a field with that many bytes. */
    long maxBytesOfField(int fieldBytes) {
        // By identity: limits that a program made are for each batch alone, even if they have the same numbers.
        return this == DEFAULT ? Math.max(maxBytes, fieldBytes * MAX_RATIO_OF_FIELD) : Long.MAX_VALUE;
    }
}

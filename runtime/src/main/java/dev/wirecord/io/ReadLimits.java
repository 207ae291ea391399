package dev.wirecord.io;

/**
 * The largest input that a reader accepts, however well-formed it is. The defaults for arrays and tag sections are the
 * limits of Kafka 4.4's brokers and clients. The default for frames is that of its brokers for requests, {@code
 * socket.request.max.bytes}.
 *
 * <p>Kafka's clients accept responses of any size, and so should a client whose brokers may send more than 100 MiB at
 * once: {@link #withMaxFrameBytes} raises the limit.
 *
 * <p>Elements that take no bytes have a fixed limit. In a version that is not flexible, a {@code List<Empty>} of
 * {@code record Empty()} is only a count, so four bytes could ask for two billion objects. Such a list may have 1,000
 * elements. One with 5,000 is accepted only if 5,000 more bytes follow it in its message or tagged field, and no
 * {@code Set} of structs is around or after it.
 *
 * @param maxFrameBytes the largest size prefix of a frame
 * @param maxArrayElements the most elements in one array
 * @param maxTaggedFields the most fields in one tag section
 */
public record ReadLimits(int maxFrameBytes, int maxArrayElements, int maxTaggedFields) {

    // With its size prefix a frame must fit into one array.
    private static final int LARGEST_FRAME = Integer.MAX_VALUE - 8 - Integer.BYTES;

    /** 100 MiB a frame, 1,000,000 elements an array, 10,000 fields a tag section. */
    public static final ReadLimits DEFAULT = new ReadLimits(100 * 1024 * 1024, 1_000_000, 10_000);

    /** Rejects negative limits, and frames larger than an array can be. */
    public ReadLimits {
        if (maxFrameBytes < 0 || maxArrayElements < 0 || maxTaggedFields < 0) {
            throw new IllegalArgumentException(
                    "maxFrameBytes, maxArrayElements and maxTaggedFields must not be negative, but were "
                            + maxFrameBytes + ", " + maxArrayElements + " and " + maxTaggedFields);
        }
        if (maxFrameBytes > LARGEST_FRAME) {
            throw new IllegalArgumentException(
                    "maxFrameBytes must be at most " + LARGEST_FRAME + ", but was " + maxFrameBytes);
        }
    }

    /** These limits with another largest frame. */
    public ReadLimits withMaxFrameBytes(int bytes) {
        return new ReadLimits(bytes, maxArrayElements, maxTaggedFields);
    }

    /** These limits with another largest array. */
    public ReadLimits withMaxArrayElements(int elements) {
        return new ReadLimits(maxFrameBytes, elements, maxTaggedFields);
    }

    /** These limits with another largest tag section. */
    public ReadLimits withMaxTaggedFields(int fields) {
        return new ReadLimits(maxFrameBytes, maxArrayElements, fields);
    }
}

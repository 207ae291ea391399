package dev.wirecord.explorer.input.detect;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.io.BigEndian;
import dev.wirecord.io.ReadLimits;
import java.util.Optional;

/** Detects a truncated request. Its size prefix cannot be verified, so its header must be plausible. */
public final class CutRequest {

    private static final int API_KEY = 4;
    private static final int VERSION = 6;
    private static final int NAME_LENGTH = 12;
    private static final int HEADER = 14;
    private static final int LONGEST_NAME = 1 << 10;

    private CutRequest() {}

    /** The messages of an older Kafka, if they alone have such a request. */
    public static Optional<CodecRegistry> older(CodecRegistry today, byte[] bytes) {
        if (bytes.length < HEADER) {
            return Optional.empty();
        }
        int size = BigEndian.getInt(bytes, 0);
        boolean isCut = size > bytes.length - Integer.BYTES && size <= ReadLimits.DEFAULT.maxFrameBytes();
        return isCut && hasName(bytes)
                ? OlderKafka.with(today, BigEndian.getShort(bytes, API_KEY), BigEndian.getShort(bytes, VERSION))
                : Optional.empty();
    }

    /** Whether the client has a name of letters, or none, as its length says; an empty one may be something else. */
    private static boolean hasName(byte[] bytes) {
        int length = BigEndian.getShort(bytes, NAME_LENGTH);
        if (length < -1 || length == 0 || length > LONGEST_NAME) {
            return false;
        }
        for (int i = HEADER; i < Math.min(HEADER + length, bytes.length); i++) {
            if (bytes[i] >= 0 && bytes[i] < ' ') {
                return false;
            }
        }
        return true;
    }
}

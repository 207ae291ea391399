package dev.wirecord.logical;

import java.util.Set;
import java.util.function.Supplier;

/**
 * Lets codecs write the {@code @KafkaUnknown} constant of an enum as a value that no constant has, so that it is read back
 * as that constant. This is for bytes that stay inside one program, such as those between Flink's operators. On a topic, a
 * placeholder would replace the real value. Thread-safe.
 */
public final class Placeholders {

    /** The placeholder of an enum without codes. It is not a Java identifier. Flink's state contains it. */
    public static final String NAME = "?";

    private static final ThreadLocal<Boolean> ALLOWED = ThreadLocal.withInitial(() -> false);

    private Placeholders() {}

    /** Returns the placeholder of an enum with codes: the lowest unused code. Flink's state contains it. */
    public static int code(Set<Integer> used, int bits) {
        int code = -1 << (bits - 1);
        while (used.contains(code)) {
            code++;
        }
        return code;
    }

    /** Runs an encoding in which the codecs on this thread write placeholders. */
    public static byte[] allow(Supplier<byte[]> encoding) {
        boolean wasAllowed = ALLOWED.get();
        ALLOWED.set(true);
        try {
            return encoding.get();
        } finally {
            ALLOWED.set(wasAllowed);
        }
    }

    /** Returns whether this thread is inside {@link #allow}. */
    public static boolean areAllowed() {
        return ALLOWED.get();
    }
}

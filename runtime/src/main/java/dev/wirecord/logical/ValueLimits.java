package dev.wirecord.logical;

import dev.wirecord.io.ReadLimits;

/** The limits of values that generated codecs and the schema-based tools must agree on. */
public final class ValueLimits {

    /** The largest absolute scale of a decimal. Arithmetic takes time and memory in proportion to it. */
    public static final int MAX_SCALE = 10_000;

    /** The largest size of a decimal's unscaled value. */
    public static final int MAX_UNSCALED_BYTES = 4096;

    /**
     * The read limits of stored values and copies. Writers have no element limit, and what they wrote must stay readable. The
     * length of the input still bounds every count, and so the memory.
     */
    public static final ReadLimits NO_COUNT_LIMITS =
            ReadLimits.DEFAULT.withMaxArrayElements(Integer.MAX_VALUE).withMaxTaggedFields(Integer.MAX_VALUE);

    private ValueLimits() {}
}

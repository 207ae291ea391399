package dev.wirecord.browser.shim.java.util;

import java.util.HexFormat;

/** As much of {@link java.util.UUID} as the explainer uses; TeaVM's has no bits. */
public final class UUID {

    private final long high;
    private final long low;

    public UUID(long high, long low) {
        this.high = high;
        this.low = low;
    }

    public long getMostSignificantBits() {
        return high;
    }

    public long getLeastSignificantBits() {
        return low;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UUID uuid && uuid.high == high && uuid.low == low;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(high ^ low);
    }

    @Override
    public String toString() {
        return digits(high, 32, 2) + "-" + digits(high, 16, 1) + "-" + digits(high, 0, 1) + "-" + digits(low, 48, 1)
                + "-" + digits(low, 16, 2) + digits(low, 0, 1);
    }

    private static String digits(long bits, int from, int chars) {
        HexFormat hex = HexFormat.of();
        String first = hex.toHexDigits((char) (bits >> from));
        return chars == 1 ? first : hex.toHexDigits((char) (bits >> (from + 16))) + first;
    }
}

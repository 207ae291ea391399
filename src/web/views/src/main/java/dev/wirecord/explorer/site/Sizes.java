package dev.wirecord.explorer.site;

import java.util.HexFormat;

/** Formats sizes and offsets. */
public final class Sizes {

    static final HexFormat HEX = HexFormat.of();

    private static final int OFFSET_DIGITS = 4;

    private Sizes() {}

    /** A number of bytes, as in "1 byte" and "2 bytes". */
    public static String bytes(int count) {
        return count + (count == 1 ? " byte" : " bytes");
    }

    /** An offset in hex, in four digits or more. */
    public static String offset(int offset) {
        String digits = Integer.toHexString(offset);
        return "0".repeat(Math.max(0, OFFSET_DIGITS - digits.length())) + digits;
    }
}

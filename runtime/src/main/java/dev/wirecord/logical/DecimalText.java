package dev.wirecord.logical;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Formats the wire values of decimals without {@code BigDecimal}, which is too large for the browser script. */
public final class DecimalText {

    // Covers the common token amounts with 18 decimal places, which BigDecimal.toString writes with an exponent.
    private static final int MAX_LEADING_ZEROS = 20;

    private DecimalText() {}

    /**
     * Returns text that {@code new BigDecimal(String)} parses to the same value and scale, or empty if codecs reject the
     * value. Only a negative scale or a very small number gets an exponent.
     */
    public static Optional<String> of(int scale, ByteBuffer unscaled) {
        if (scale < -ValueLimits.MAX_SCALE
                || scale > ValueLimits.MAX_SCALE
                || unscaled.remaining() > ValueLimits.MAX_UNSCALED_BYTES) {
            return Optional.empty();
        }
        byte[] bytes = new byte[unscaled.remaining()];
        unscaled.get(unscaled.position(), bytes);
        BigInteger number = bytes.length == 0 ? BigInteger.ZERO : new BigInteger(bytes);
        return Optional.of(
                (number.signum() < 0 ? "-" : "") + scaled(number.abs().toString(), scale));
    }

    private static String scaled(String digits, int scale) {
        int point = digits.length() - scale;
        if (scale < 0 || point < -MAX_LEADING_ZEROS) {
            return withPoint(digits, 1) + (point > 0 ? "E+" : "E") + (point - 1);
        }
        return point > 0 ? withPoint(digits, point) : "0." + "0".repeat(-point) + digits;
    }

    private static String withPoint(String digits, int point) {
        return point == digits.length() ? digits : digits.substring(0, point) + "." + digits.substring(point);
    }
}

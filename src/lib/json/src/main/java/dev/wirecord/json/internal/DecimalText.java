package dev.wirecord.json.internal;

import java.math.BigDecimal;

/** Formats decimals exactly, so that parsing the text gives the same value and scale. */
public final class DecimalText {

    /** A higher scale is written as an exponent, so that a few bytes cannot become thousands of zeros. */
    static final int MAX_PLAIN_SCALE = 64;

    private DecimalText() {}

    public static String of(BigDecimal value) {
        return value.scale() >= 0 && value.scale() <= MAX_PLAIN_SCALE ? value.toPlainString() : value.toString();
    }
}

package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import org.jspecify.annotations.Nullable;

/**
 * A line of a dump: an offset, and behind it what has the bytes.
 *
 * @param text the dump
 * @param number the number of the line, from 1 on
 * @param indent how far the offset is from the beginning of the line
 * @param offset the digits of the offset
 * @param isPrefixed whether {@code 0x} is before them
 * @param isMarked whether a colon or a bar is behind them, which are never behind bytes
 * @param from where the text goes on behind the offset
 * @param to where the line ends
 */
record DumpRow(
        String text, int number, int indent, String offset, boolean isPrefixed, boolean isMarked, int from, int to) {

    static final int FEWEST_DIGITS = 4;
    private static final int MAX_DIGITS = 20;

    /** Digits of an offset that stands alone, behind the last byte. */
    private static final int SHORTEST_END = 6;

    /** od and hexdump write offsets of seven digits, which are no whole bytes. */
    private static final int ODD_DIGITS = 7;

    /** The line of an index, or null if it does not begin with an offset. */
    static @Nullable DumpRow of(TextLines lines, int index) {
        String text = lines.text();
        int start = lines.start(index);
        int end = lines.end(index);
        int at = start;
        // Behind a bar or, in a mail or a chat, the sign of a quotation.
        while (at < end && (TextLines.isSpace(text.charAt(at)) || "|>".indexOf(text.charAt(at)) >= 0)) {
            at++;
        }
        int indent = at - start;
        boolean isPrefixed = text.startsWith("0x", at) || text.startsWith("0X", at);
        at += isPrefixed ? 2 : 0;
        int digits = at;
        while (at < end && at - digits <= MAX_DIGITS && Letters.isHexDigit(text.charAt(at))) {
            at++;
        }
        if (at - digits < FEWEST_DIGITS || at - digits > MAX_DIGITS) {
            return null;
        }
        String offset = text.substring(digits, at);
        if (at == end || TextLines.isSpace(text.charAt(at))) {
            return new DumpRow(text, index + 1, indent, offset, isPrefixed, false, at, end);
        }
        char mark = text.charAt(at);
        boolean isMarked = mark == '|' || (mark == ':' && isBeforeByte(text, at + 1, end));
        return isMarked ? new DumpRow(text, index + 1, indent, offset, isPrefixed, true, at + 1, end) : null;
    }

    private static boolean isBeforeByte(String text, int at, int end) {
        return at >= end
                || TextLines.isSpace(text.charAt(at))
                || (at + 2 < end
                        && Letters.isHexDigit(text.charAt(at))
                        && Letters.isHexDigit(text.charAt(at + 1))
                        && TextLines.isSpace(text.charAt(at + 2)));
    }

    /** Whether there is an offset alone, as behind the last byte. */
    boolean isEnd() {
        return offset.length() >= SHORTEST_END && isOffsetOnly();
    }

    boolean isOffsetOnly() {
        return from == to;
    }

    /** Returns the offset as a hexadecimal number, or -1 if it is too large. */
    long hexOffset() {
        return value(offset, 16);
    }

    boolean isAtZero() {
        for (int i = 0; i < offset.length(); i++) {
            if (offset.charAt(i) != '0') {
                return false;
            }
        }
        return true;
    }

    boolean hasOddDigits() {
        return offset.length() == ODD_DIGITS;
    }

    /** Whether bytes could not begin like this. */
    boolean isCertain() {
        return isMarked || (hasOddDigits() && isAtZero());
    }

    /** The numbers that the offset may be written in, the likeliest first. */
    int[] radixes() {
        return hasOddDigits() ? new int[] {8, 10, 16} : new int[] {16, 10};
    }

    /** Whether the offset can be a number of that radix. */
    boolean isNumber(int radix) {
        return value(offset, radix) >= 0;
    }

    /** How far the offset is behind that of a line before; 0 when it is not, or no number of that radix. */
    long behind(DumpRow before, int radix) {
        long own = value(offset, radix);
        long other = value(before.offset, radix);
        return own < 0 || other < 0 || own < other ? 0 : own - other;
    }

    private static long value(String digits, int radix) {
        long value = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = Letters.hexDigit(digits.charAt(i));
            if (digit >= radix || value > Long.MAX_VALUE / 32) {
                return -1;
            }
            value = value * radix + digit;
        }
        return value;
    }

    /** Creates an error that starts with this row's line number. */
    InputException error(String predicate) {
        return InputException.at(from(), "Line " + number() + predicate);
    }
}

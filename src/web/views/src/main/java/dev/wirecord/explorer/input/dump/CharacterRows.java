package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.text.TextLines;
import org.jspecify.annotations.Nullable;

/**
 * Parses the character rows of {@code od -c} and {@code hexdump -c}: four columns per byte, ending in a character, an
 * escape or three octal digits.
 */
final class CharacterRows implements RowReader {

    private static final int COLUMNS = 4;

    /** How many are on a line: spaces that are missing at its end would be up to here. */
    private static final int USUAL = 16;

    private static final String ESCAPES = "0abtnvfr";
    private static final byte[] ESCAPED = {0, 7, '\b', '\t', '\n', 0x0b, '\f', '\r'};
    private static final int NONE = -1;

    @Override
    public boolean hasBytes(DumpRow row) {
        return row.from() < row.to() && read(row, count(row)) != null;
    }

    @Override
    public boolean has(DumpRow row, long count) {
        int there = count(row);
        return there <= count && count <= Math.max(there, USUAL) && read(row, count) != null;
    }

    /** Spaces are bytes, too, also those that were lost at the end of the line. */
    @Override
    public byte[] exactly(DumpRow row, long count) {
        byte[] bytes = has(row, count) ? read(row, count) : null;
        if (bytes == null) {
            throw row.error(" must have " + count + " characters to reach the next offset.");
        }
        return bytes;
    }

    @Override
    public byte[] last(DumpRow row, int width) {
        byte[] bytes = read(row, Math.max(width, count(row)));
        if (bytes == null) {
            throw row.error(" must contain only characters.");
        }
        return bytes;
    }

    /** How many there are up to the last that is no space. */
    private static int count(DumpRow row) {
        int end = row.to();
        while (end > row.from() && TextLines.isSpace(row.text().charAt(end - 1))) {
            end--;
        }
        return (end - row.from() + COLUMNS - 1) / COLUMNS;
    }

    /** The bytes; null when one of them is no character. */
    private static byte @Nullable [] read(DumpRow row, long count) {
        byte[] bytes = new byte[(int) Math.min(count, row.to())];
        for (int i = 0; i < bytes.length; i++) {
            int start = Math.min(row.to(), row.from() + i * COLUMNS);
            int value = value(row.text().substring(start, Math.min(row.to(), start + COLUMNS)));
            if (value == NONE) {
                return null;
            }
            bytes[i] = (byte) value;
        }
        return bytes;
    }

    private static int value(String cell) {
        String sign = cell.strip();
        if (sign.isEmpty()) {
            return ' ';
        }
        boolean isAtEnd = cell.length() == COLUMNS && !TextLines.isSpace(cell.charAt(COLUMNS - 1));
        if (!isAtEnd || sign.length() == COLUMNS) {
            return NONE;
        }
        char first = sign.charAt(0);
        if (sign.length() == 1) {
            return first > ' ' && first < 0x7f ? first : NONE;
        }
        if (sign.length() == 2) {
            int escape = ESCAPES.indexOf(sign.charAt(1));
            return first != '\\' || escape < 0 ? NONE : ESCAPED[escape];
        }
        return octal(sign);
    }

    private static int octal(String digits) {
        int value = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(i) - '0';
            if (digit < 0 || digit > 7) {
                return NONE;
            }
            value = 8 * value + digit;
        }
        return value > 0xff ? NONE : value;
    }
}

package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Lines of numbers, as hexdump and od write them without options, or with those for other radixes. A number of several bytes has the
 * lowest one first, as on nearly all machines.
 *
 * @param radix 2, 8, 10 or 16
 * @param size how many bytes a number has
 */
record NumberRows(int radix, int size) implements RowReader {

    /** What xxd -b writes, with a text behind it. */
    static final NumberRows BITS = new NumberRows(2, 1);

    private static final int[] RADIXES = {16, 8, 10};
    private static final int LARGEST = 8;

    /** All kinds of numbers that can be on a line. */
    static List<NumberRows> of(DumpRow row) {
        List<NumberRows> kinds = new ArrayList<>();
        for (int radix : RADIXES) {
            for (int size = 1; size <= LARGEST; size *= 2) {
                NumberRows kind = new NumberRows(radix, size);
                // Single bytes in hex are what other lines have.
                if ((radix != 16 || size > 1) && kind.hasBytes(row)) {
                    kinds.add(kind);
                }
            }
        }
        return kinds;
    }

    /** What the numbers are called. */
    String form() {
        String name = radix == 16 ? "hex" : radix == 10 ? "decimal" : radix == 8 ? "octal" : "binary";
        return size == 1 ? name + " numbers" : name + " words of " + size + " bytes, the lowest first";
    }

    @Override
    public boolean hasBytes(DumpRow row) {
        return read(row).length > 0;
    }

    /** How many bytes the line has at least. */
    long fewest(DumpRow row) {
        return read(row).length - size + 1L;
    }

    /** The last word may be filled up with a zero. */
    @Override
    public boolean has(DumpRow row, long count) {
        int there = read(row).length;
        return count <= there && count > there - size;
    }

    @Override
    public byte[] exactly(DumpRow row, long count) {
        byte[] bytes = read(row);
        if (count > bytes.length || count <= bytes.length - size) {
            throw row.error(" must have " + count + " bytes to reach the next offset.");
        }
        return Arrays.copyOf(bytes, (int) count);
    }

    @Override
    public byte[] last(DumpRow row, int width) {
        byte[] bytes = read(row);
        if (bytes.length == 0) {
            throw row.error(" must contain only numbers.");
        }
        if (size > 1 && bytes[bytes.length - 1] == 0) {
            throw row.error(
                    " ends with a zero that may be padding. Include the next line, which has the final offset.");
        }
        return bytes;
    }

    /** The bytes of the numbers up to a text; none when one of them is no number of this kind. */
    private byte[] read(DumpRow row) {
        String text = row.text();
        ByteList bytes = new ByteList();
        int at = TextLines.skipSpaces(text, row.from(), row.to());
        while (at < row.to() && text.charAt(at) != '>' && text.charAt(at) != '|') {
            int end = at;
            while (end < row.to() && !TextLines.isSpace(text.charAt(end))) {
                end++;
            }
            if (!add(bytes, text, at, end)) {
                boolean isText = radix == 2 && text.charAt(at - 2) == ' ';
                return isText ? bytes.toArray() : new byte[0];
            }
            at = TextLines.skipSpaces(text, end, row.to());
        }
        return bytes.toArray();
    }

    private boolean add(ByteList bytes, String text, int from, int to) {
        boolean isNegative = radix == 10 && text.charAt(from) == '-';
        int start = isNegative ? from + 1 : from;
        if (!hasWidth(text, start, to - start)) {
            return false;
        }
        long value = 0;
        for (int i = start; i < to; i++) {
            int digit = Letters.hexDigit(text.charAt(i));
            if (digit < 0 || digit >= radix) {
                return false;
            }
            value = value * radix + digit;
        }
        boolean isTooLarge = size < LARGEST && value >>> (8 * size) != 0;
        value = isNegative ? -value : value;
        for (int i = 0; i < size; i++) {
            bytes.add((int) (value >> (8 * i)));
        }
        return !isTooLarge;
    }

    /** Hex and octal numbers are filled up with zeros; decimal ones are not, but for those of hexdump -d. */
    private boolean hasWidth(String text, int from, int width) {
        if (radix == 10) {
            boolean isFilled = width > 1 && text.charAt(from) == '0';
            return width > 0 && width <= 20 && (!isFilled || (size == 2 && width == 5));
        }
        int bits = radix == 16 ? 4 : radix == 8 ? 3 : 1;
        return width == (8 * size + bits - 1) / bits;
    }
}

package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.Letters;

/**
 * A list of byte values. The radix of unprefixed numbers is inferred from the whole list: decimal numbers have no
 * leading zero, and hex numbers have two digits each.
 */
final class NumberList {

    private static final int NOWHERE = -1;

    private final String text;
    private final ByteList decimal = new ByteList();
    private final ByteList hex = new ByteList();
    private int count;
    private int unprefixed;

    /** Where the first number begins and ends, without its sign and its suffix. */
    private int first;

    private int firstEnd;

    /** Where the first number is that cannot be decimal, and that cannot be hex. */
    private int notDecimal = NOWHERE;

    private int notHex = NOWHERE;

    /** Where the first hex number may be that has one digit, as Rust prints them all when they have no zeros before them. */
    private int oneDigit = NOWHERE;

    private boolean hasLetters;

    /** The start and end of the first name or operator among the numbers. */
    private int unknown = NOWHERE;

    private int unknownEnd;

    /** Numbers of a text. */
    NumberList(String text) {
        this.text = text;
    }

    int count() {
        return count;
    }

    /** The number that there is alone, such as a length; -1 when it is none. */
    int single() {
        try {
            return count == 1 ? Integer.decode(text.substring(first, firstEnd)) : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** Adds a byte that is written in another way, such as a letter. */
    void add(int value) {
        count++;
        decimal.add(value);
        hex.add(value);
    }

    /** Adds the number that the text has from an index to another, with its sign, prefix and suffix. */
    void add(int from, int to) {
        count++;
        boolean isNegative = text.charAt(from) == '-';
        int start = isNegative ? from + 1 : from;
        int end = withoutSuffix(start, to);
        if (count == 1) {
            first = start;
            firstEnd = end;
        }
        if (isPrefixed(start, end)) {
            int digits = hexDigits(start + 2, end);
            boolean isWhole = digits > 0 && start + 2 + digits == end && (digits == 1 || digits % 2 == 0);
            if (!isWhole) {
                notDecimal = firstOf(notDecimal, from);
                notHex = firstOf(notHex, from);
                return;
            }
            addHex(decimal, start + 2, end, isNegative);
            addHex(hex, start + 2, end, isNegative);
            return;
        }
        unprefixed++;
        int value = decimal(start, end);
        if (value < 0 || value > (isNegative ? 128 : 255)) {
            notDecimal = firstOf(notDecimal, from);
        } else {
            decimal.add(isNegative ? -value : value);
        }
        boolean isOneDigit = end - start == 1;
        oneDigit = isOneDigit ? firstOf(oneDigit, from) : oneDigit;
        hasLetters |= !Letters.isDigit(text.charAt(start)) || !Letters.isDigit(text.charAt(end - 1));
        if (isNegative || ((end - start) % 2 != 0 && !isOneDigit) || hexDigits(start, end) < end - start) {
            notHex = firstOf(notHex, from);
        } else {
            addHex(hex, start, end, false);
        }
    }

    /** Notes a name or an operator, which leaves a byte of the list unknown. */
    void addUnknown(int from, int to) {
        if (unknown == NOWHERE) {
            unknown = from;
            unknownEnd = to;
        }
    }

    /** Notes the first name or operator of nested brackets. */
    void addUnknown(NumberList nested) {
        addUnknown(nested.unknown, nested.unknownEnd);
    }

    /** Throws an {@link InputException} at the first name or operator, if there is one. */
    void requireKnown() {
        if (unknown != NOWHERE) {
            throw notConstant(text, unknown, unknownEnd);
        }
    }

    static InputException notConstant(String text, int from, int to) {
        return InputException.at(
                text,
                from,
                "\"" + text.substring(from, to) + "\" cannot be evaluated. Replace the expression with its value.");
    }

    private static int firstOf(int known, int at) {
        return known == NOWHERE ? at : known;
    }

    /** Where the digits end before the type of Rust, or the letters of C for long and unsigned ones. */
    private int withoutSuffix(int from, int to) {
        int end = to;
        if (end - from > 2 && text.charAt(end - 1) == '8' && "ui".indexOf(text.charAt(end - 2)) >= 0) {
            end -= 2;
        }
        while (end - from > 1 && "uUlL_".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return end;
    }

    private boolean isPrefixed(int from, int to) {
        return to - from > 1 && text.charAt(from) == '0' && (text.charAt(from + 1) | 0x20) == 'x';
    }

    private int hexDigits(int from, int to) {
        int at = from;
        while (at < to && Letters.isHexDigit(text.charAt(at))) {
            at++;
        }
        return at - from;
    }

    private void addHex(ByteList bytes, int from, int to, boolean isNegative) {
        int at = from;
        if ((to - from) % 2 != 0) {
            int value = Letters.hexDigit(text.charAt(at++));
            bytes.add(isNegative ? -value : value);
        }
        for (; at < to; at += 2) {
            int value = Letters.hexDigit(text.charAt(at)) << 4 | Letters.hexDigit(text.charAt(at + 1));
            bytes.add(isNegative ? -value : value);
        }
    }

    /** A number without zeros before it; -1 for another one. */
    private int decimal(int from, int to) {
        if (to - from > 9 || (to - from > 1 && text.charAt(from) == '0')) {
            return -1;
        }
        int value = 0;
        for (int i = from; i < to; i++) {
            if (!Letters.isDigit(text.charAt(i))) {
                return -1;
            }
            value = 10 * value + text.charAt(i) - '0';
        }
        return value;
    }

    /** Whether hex digits are what the numbers are made of. */
    boolean isHex() {
        return unprefixed == 0 || (mayBeHex() && notDecimal != NOWHERE);
    }

    private boolean mayBeHex() {
        return notHex == NOWHERE && (oneDigit == NOWHERE || hasLetters);
    }

    /** Returns the bytes of a list whose numbers are decimal unless they cannot be. */
    byte[] decimalBytes() {
        return notDecimal == NOWHERE ? decimal.toArray() : bytes();
    }

    /**
     * The bytes.
     *
     * @throws InputException when a number is no byte, or nobody can tell which
     */
    byte[] bytes() {
        if (notDecimal == NOWHERE && mayBeHex() && unprefixed == count) {
            throw new InputException("These numbers may be decimal or hex: prefix hex numbers with 0x.");
        }
        if (notDecimal == NOWHERE) {
            return decimal.toArray();
        }
        if (mayBeHex()) {
            return hex.toArray();
        }
        int wrong = Math.max(notDecimal, notHex);
        int end = wrong + 1;
        while (end < text.length() && Letters.isOfWord(text.charAt(end))) {
            end++;
        }
        throw InputException.at(text, wrong, "\"" + text.substring(wrong, end) + "\" is not a valid byte.");
    }
}

package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.Letters;
import java.util.Set;

/** Parses an Erlang or Elixir binary, such as {@code <<0,0,0,14,18:16,"test">>}. */
final class BinaryLiteral {

    static final String OPEN = "<<";
    static final String CLOSE = ">>";

    static final String TRUNCATED = HexForm.LEFT_OUT
            + " Print all of them with rp(Binary) in Erlang, or IO.inspect(binary, limit: :infinity) in Elixir.";

    /** Type specifiers that do not change the bytes of a number or an ASCII string. */
    private static final Set<String> NEUTRAL_TYPES =
            Set.of("integer", "big", "signed", "unsigned", "binary", "bytes", "size");

    private static final int NO_SIZE = -1;

    private final String text;
    private final NumberList numbers;
    private int at;

    /** Parses the binary that opens at {@code start}. */
    BinaryLiteral(String text, int start) {
        this.text = text;
        this.numbers = new NumberList(text);
        at = start + OPEN.length();
        for (skipSeparators(); !text.startsWith(CLOSE, at); skipSeparators()) {
            if (at == text.length()) {
                throw InputException.at(text, start, "\"<<\" is not closed: the input is truncated.");
            }
            segment();
        }
    }

    /** Returns the index after the closing brackets. */
    int end() {
        return at + CLOSE.length();
    }

    byte[] bytes() {
        return numbers.decimalBytes();
    }

    private void skipSeparators() {
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == '%' || c == '#') {
                int lineEnd = text.indexOf('\n', at);
                at = lineEnd < 0 ? text.length() : lineEnd;
            } else if (c == ',' || Letters.isSpace(c)) {
                at++;
            } else {
                return;
            }
        }
    }

    private void segment() {
        int start = at;
        if (text.startsWith("...", at) || text.charAt(at) == '\u2026') {
            throw InputException.at(text, at, TRUNCATED);
        }
        if (text.charAt(at) == '"') {
            string();
            return;
        }
        int digits = "+-".indexOf(text.charAt(at)) >= 0 ? at + 1 : at;
        at = endOfWord(digits);
        if (at == digits || !(Letters.isDigit(text.charAt(digits)) || isHexByte(digits, at))) {
            throw notConstant(start, Math.max(at, start + 1));
        }
        boolean hasRadix = text.startsWith("#", at);
        at = hasRadix ? endOfWord(at + 1) : at;
        int end = at;
        int bits = specifiers();
        if (bits == NO_SIZE && !hasRadix) {
            numbers.add(text.charAt(start) == '+' ? digits : start, end);
        } else {
            integer(start, digits, end, bits == NO_SIZE ? Byte.SIZE : bits);
        }
    }

    private boolean isHexByte(int from, int to) {
        return to - from == 2 && Letters.isHexDigit(text.charAt(from)) && Letters.isHexDigit(text.charAt(from + 1));
    }

    private void string() {
        int start = at;
        StringLiteral string = new StringLiteral(text, at);
        if (!string.isClosed()) {
            throw new UnterminatedStringException(text, start);
        }
        for (; at < string.end(); at++) {
            if (text.charAt(at) >= 0x80) {
                // Erlang encodes it in Latin-1, and Elixir in UTF-8.
                throw InputException.at(
                        text, at, "\"" + Letters.shown(text, at) + "\" may be one byte or several: use \\x escapes.");
            }
        }
        if (specifiers() != NO_SIZE) {
            throw notConstant(start, at);
        }
        for (byte b : string.bytes().toArray()) {
            numbers.add(b);
        }
    }

    /** Reads what follows a value, such as {@code :32/big} or {@code ::signed-size(32)}, and returns the size in bits. */
    private int specifiers() {
        int bits = NO_SIZE;
        if (at == text.length() || ":/".indexOf(text.charAt(at)) < 0) {
            return bits;
        }
        while (at < text.length() && ":/-()".indexOf(text.charAt(at)) >= 0) {
            int start = ++at;
            at = endOfWord(start);
            if (at > start && !NEUTRAL_TYPES.contains(text.substring(start, at))) {
                bits = (int) Math.min(value(start, at), Integer.MAX_VALUE);
                if (bits % Byte.SIZE != 0 || bits > Long.SIZE) {
                    throw InputException.at(
                            text, start, "A segment's size must be a multiple of 8 up to 64, but was " + bits + ".");
                }
            }
        }
        return bits;
    }

    private void integer(int start, int digits, int end, int bits) {
        long magnitude = value(digits, end);
        if (bits < Long.SIZE && magnitude >> bits != 0) {
            throw InputException.at(
                    text, start, "\"" + text.substring(start, end) + "\" does not fit in " + bits + " bits.");
        }
        long value = text.charAt(start) == '-' ? -magnitude : magnitude;
        for (int shift = bits - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            numbers.add((int) (value >> shift));
        }
    }

    private long value(int from, int to) {
        String number = text.substring(from, to).replace("_", "");
        boolean isHex = number.startsWith("0x") || number.startsWith("16#");
        try {
            return isHex
                    ? Long.parseLong(number.substring(number.startsWith("0x") ? 2 : 3), 16)
                    : Long.parseLong(number);
        } catch (NumberFormatException e) {
            throw notConstant(from, to);
        }
    }

    private int endOfWord(int from) {
        int end = from;
        while (end < text.length() && Letters.isOfWord(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private InputException notConstant(int from, int to) {
        return NumberList.notConstant(text, from, to);
    }
}

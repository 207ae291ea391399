package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.Letters;

/** Adjacent string literals that together contain bytes, hex or base64. */
final class StringLiteral {

    private static final String NAMED = "abtnvfre";
    private static final byte[] NAMED_VALUES = {7, 8, 9, 10, 11, 12, 13, 27};

    private final String text;
    private final ByteList bytes = new ByteList();

    /** Where the string ends. */
    private int at;

    private boolean isEscaped;
    private boolean isClosed = true;

    /** Where a zero has an octal digit behind it, which Rust takes for a letter; -1 where none has. */
    private int unclearZero = -1;

    private boolean hasHexEscapes;
    private boolean isWide;

    /** Reads the strings from the quote at an index on. */
    StringLiteral(String text, int start) {
        this.text = text;
        at = start;
        do {
            part();
        } while (isClosed && continues());
        if (unclearZero >= 0 && hasHexEscapes) {
            throw InputException.at(
                    text, unclearZero, "\"\\0\" followed by a digit is one byte in C and two in Rust: write \\x00.");
        }
    }

    /** The index behind the last quote. */
    int end() {
        return at;
    }

    /** Whether each string has its closing quote. */
    boolean isClosed() {
        return isClosed;
    }

    /** Whether there is more than letters. */
    boolean isEscaped() {
        return isEscaped;
    }

    /** Whether letters beyond ASCII were taken for one byte each. */
    boolean isWide() {
        return isWide;
    }

    ByteList bytes() {
        return bytes;
    }

    private void part() {
        char quote = text.charAt(at);
        boolean isTriple = text.startsWith(String.valueOf(quote).repeat(3), at);
        int start = at;
        at += isTriple ? 3 : 1;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c == quote
                    && (!isTriple || text.startsWith(String.valueOf(quote).repeat(3), at))) {
                at += isTriple ? 3 : 1;
                return;
            }
            if (c == '\\' && quote != '`' && at + 1 < text.length()) {
                at++;
                escape();
            } else if (c == '\n' && !isTriple && quote != '`') {
                break;
            } else {
                letter(c);
                at++;
            }
        }
        isClosed = false;
        if (isEscaped) {
            throw new UnterminatedStringException(text, start);
        }
    }

    private void letter(char c) {
        if (c >= 0x80 && isEscaped) {
            throw InputException.at(
                    text, at, "\"" + Letters.shown(text, at) + "\" may be one byte or several: use \\x escapes.");
        }
        isEscaped |= c < ' ' || c >= 0x7f;
        bytes.add(c);
    }

    /** Reads what is behind a backslash. */
    private void escape() {
        char c = text.charAt(at);
        int named = NAMED.indexOf(c);
        if (c == 'x' || c == 'u' || c == 'U') {
            at++;
            number(c);
        } else if (c >= '0' && c <= '7') {
            octal();
        } else if (c == '\r' || c == '\n') {
            if (text.startsWith("x", at + 1)) {
                // An escape in two parts.
                throw new UnterminatedStringException(text, at);
            }
            at += text.startsWith("\r\n", at) ? 2 : 1;
        } else {
            isEscaped |= named >= 0;
            bytes.add(named >= 0 ? NAMED_VALUES[named] : c);
            at++;
        }
    }

    private void number(char kind) {
        boolean isBraced = at < text.length() && text.charAt(at) == '{';
        int most = isBraced ? 8 : kind == 'x' ? 2 : kind == 'u' ? 4 : 8;
        at += isBraced ? 1 : 0;
        int start = at;
        int value = 0;
        while (at < text.length() && at - start < most && Letters.isHexDigit(text.charAt(at))) {
            value = value << 4 | Letters.hexDigit(text.charAt(at++));
        }
        if (at == start || value < 0 || value > 0xff) {
            String letter = text.substring(start - (isBraced ? 3 : 2), at);
            throw InputException.at(
                    text,
                    start,
                    value == 0xfffd
                            ? "\"" + letter
                                    + "\" replaces bytes that were lost in a conversion to text: copy them as hex."
                            : "\"" + letter + "\" is not a valid byte.");
        }
        at += isBraced && at < text.length() ? 1 : 0;
        isEscaped = true;
        isWide |= kind != 'x' && value >= 0x80;
        hasHexEscapes |= kind == 'x';
        bytes.add(value);
    }

    private void octal() {
        int start = at;
        int value = 0;
        while (at < text.length() && at - start < 3 && text.charAt(at) >= '0' && text.charAt(at) <= '7') {
            value = value << 3 | text.charAt(at++) - '0';
        }
        if (value > 0xff) {
            value >>= 3;
            at--;
        }
        if (text.charAt(start) == '0' && at - start > 1 && unclearZero < 0) {
            unclearZero = start - 1;
        }
        isEscaped = true;
        bytes.add(value);
    }

    /** Goes to the quote of the next string, if only a plus, a dot or the end of the line is between the two. */
    private boolean continues() {
        int next = at;
        while (next < text.length()) {
            char c = text.charAt(next);
            int behind = Letters.behindComment(text, next);
            if (behind > next) {
                next = behind;
            } else if (Letters.isSpace(c) || c == '+' || c == '\\') {
                next++;
            } else {
                break;
            }
        }
        int quote = next;
        while (quote < text.length() && quote - next < 2 && "bBrRuL".indexOf(text.charAt(quote)) >= 0) {
            quote++;
        }
        if (quote >= text.length() || "\"'`".indexOf(text.charAt(quote)) < 0) {
            return false;
        }
        at = quote;
        return true;
    }
}

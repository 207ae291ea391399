package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.PacketSign;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses hex digits, with optional spaces, colons, commas, {@code 0x} and {@code \x}, and surrounding braces, quotes
 * and comments.
 */
public final class HexForm implements BytesForm {

    /** What this form is called. */
    public static final String FORM = "hex";

    /** What to say where a form shows that it does not have all bytes. */
    static final String LEFT_OUT = "Bytes are omitted here, so the message is incomplete.";

    private static final String BETWEEN = ":,;._{}[]()\"'>";

    @Override
    public Optional<GivenBytes> read(String text) {
        byte[] bytes = digits(text, 0, text.length());
        int end = text.indexOf('\n');
        boolean mayHavePackets = end > 0 && PacketSign.isIn(bytes);
        return Optional.of(mayHavePackets ? new GivenBytes(FORM, lines(text), List.of()) : GivenBytes.of(FORM, bytes));
    }

    /** The lines by themselves: each may be a packet. */
    private static List<Piece> lines(String text) {
        List<Piece> pieces = new ArrayList<>();
        for (int from = 0; from < text.length(); ) {
            int end = text.indexOf('\n', from);
            end = end < 0 ? text.length() : end;
            byte[] line = digits(text, from, end);
            if (line.length > 0) {
                pieces.add(Piece.of(line));
            }
            from = end + 1;
        }
        return pieces;
    }

    /** Separators stand between bytes and not within them, where they are a sign of a digit that is missing. */
    public static byte[] digits(String text, int from, int to) {
        ByteList bytes = new ByteList();
        int high = -1;
        boolean isCutOff = false;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            int digit = Letters.hexDigit(c);
            if (high >= 0) {
                if (digit < 0) {
                    throw InputException.at(
                            text,
                            i,
                            "\"" + Letters.shown(text, i)
                                    + "\" is not a hex digit, and the preceding byte has only one digit.");
                }
                bytes.add(high << 4 | digit);
                high = -1;
            } else if (!isCutOff && (c == '\u2026' || text.startsWith("...", i))) {
                requireEnd(text, i, to);
                isCutOff = true;
            } else if (isPrefix(text, i)) {
                i++;
            } else if (digit >= 0) {
                high = digit;
            } else if (!isBetween(c) && !isContinuation(text, i)) {
                int behind = Letters.behindComment(text, i);
                if (behind == i) {
                    throw InputException.at(text, i, "\"" + Letters.shown(text, i) + "\" is not a hex digit.");
                }
                i = behind - 1;
            }
        }
        if (high >= 0) {
            throw InputException.at(text.length(), "The last byte has only one hex digit.");
        }
        return bytes.toArray();
    }

    /** What is left out at the end was cut off; what is left out before more bytes would be missed among them. */
    private static void requireEnd(String text, int leftOut, int to) {
        for (int i = leftOut; i < to; i++) {
            if (Letters.isHexDigit(text.charAt(i))) {
                throw InputException.at(text, leftOut, LEFT_OUT);
            }
        }
    }

    /** Also what word processors and web pages put there: spaces that do not break, marks without width, and dashes. */
    private static boolean isBetween(char c) {
        return Letters.isSpace(c)
                || BETWEEN.indexOf(c) >= 0
                || (c >= 0x80 && Character.getType(c) == Character.DASH_PUNCTUATION)
                || c == '-';
    }

    /** A backslash that continues a quoted text on the next line. */
    private static boolean isContinuation(String text, int at) {
        return text.charAt(at) == '\\' && (at + 1 == text.length() || "\r\n".indexOf(text.charAt(at + 1)) >= 0);
    }

    private static boolean isPrefix(String text, int at) {
        char next = at + 1 < text.length() ? text.charAt(at + 1) : 0;
        return (text.charAt(at) == '0' && (next == 'x' || next == 'X')) || (text.charAt(at) == '\\' && next == 'x');
    }
}

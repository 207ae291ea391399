package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses standard or URL-safe base64, with line breaks or in a {@code data:} URL. Any word could be base64, so the text
 * needs more evidence: trailing padding, or the zero byte that starts most frames.
 */
public final class Base64Form implements BytesForm {

    private static final String ADDRESS = "data:";
    private static final String MARK = ";base64,";

    private static final int SHORTEST = 8;
    private static final int LONGEST_WORD = 100;

    /** Hex has more digits than that for ten letters, and base64 hardly ever. */
    private static final int MAX_DIGITS_PER_TEN_LETTERS = 4;

    @Override
    public Optional<GivenBytes> read(String text) {
        if (!isMeant(text)) {
            return Optional.empty();
        }
        int mark = text.strip().startsWith(ADDRESS) ? text.indexOf(MARK) : -1;
        List<Piece> pieces = new ArrayList<>();
        for (byte[] bytes : decode(text, mark < 0 ? 0 : mark + MARK.length(), text.length())) {
            pieces.add(Piece.of(bytes));
        }
        return Optional.of(new GivenBytes("base64", pieces, List.of()));
    }

    public static boolean isMeant(String text) {
        return (text.strip().startsWith(ADDRESS) && text.contains(MARK)) || looksLikeIt(text);
    }

    /** Whether a text without any mark is base64, and neither a word nor hex with a mistake. */
    static boolean looksLikeIt(String text) {
        int letters = 0;
        int digits = 0;
        boolean isHex = true;
        boolean isPadded = false;
        boolean isAfterSpace = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '=') {
                isPadded = letters > 0;
            } else if (value(c) >= 0) {
                if (isAfterSpace && letters > 0) {
                    return false;
                }
                letters++;
                digits += Letters.isDigit(c) ? 1 : 0;
                isHex &= Letters.isHexDigit(c);
            } else if (!Letters.isSpace(c)) {
                return false;
            }
            // Lines may be indented, and words have spaces between them.
            isAfterSpace = c == ' ' && (isAfterSpace || (i > 0 && text.charAt(i - 1) > ' '));
        }
        return letters >= SHORTEST
                && !isHex
                && 10L * digits <= (long) MAX_DIGITS_PER_TEN_LETTERS * letters
                && (isPadded || beginsWithSize(text, letters) || isIp(text));
    }

    /** Whether the first byte is a zero. Frames above 1 MiB have no second one in the next letter, and are longer than any word. */
    private static boolean beginsWithSize(String text, int letters) {
        return text.strip().startsWith(letters > LONGEST_WORD ? "A" : "AA");
    }

    /** The first bytes of a packet of IPv4. */
    private static boolean isIp(String text) {
        return text.strip().startsWith("RQ");
    }

    /** The value of a letter, in both alphabets; -1 for others. */
    private static int value(char c) {
        if (c >= 'A' && c <= 'Z') {
            return c - 'A';
        }
        if (c >= 'a' && c <= 'z') {
            return c - 'a' + 26;
        }
        if (Letters.isDigit(c)) {
            return c - '0' + 52;
        }
        return switch (c) {
            case '+', '-' -> 62;
            case '/', '_' -> 63;
            default -> -1;
        };
    }

    /**
     * The bytes of a part of a text. Padding ends a piece.
     *
     * @throws InputException at the first letter that does not belong there
     */
    public static List<byte[]> decode(String text, int from, int to) {
        List<byte[]> pieces = new ArrayList<>();
        ByteList bytes = new ByteList();
        int bits = 0;
        int count = 0;
        boolean isPadded = false;
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            int value = value(c);
            if (value >= 0) {
                if (isPadded) {
                    pieces.add(bytes.toArray());
                    bytes.clear();
                    isPadded = false;
                }
                bits = bits << 6 | value;
                if (++count == 4) {
                    bytes.add(bits >> 16);
                    bytes.add(bits >> 8);
                    bytes.add(bits);
                    count = 0;
                }
            } else if (c == '=') {
                if (!isPadded) {
                    end(text, i, bytes, bits, count);
                    count = 0;
                    isPadded = true;
                }
            } else if (!Letters.isSpace(c)) {
                throw InputException.at(text, i, "\"" + Letters.shown(text, i) + "\" is not a base64 character.");
            }
        }
        end(text, to - 1, bytes, bits, count);
        pieces.add(bytes.toArray());
        return pieces;
    }

    private static void end(String text, int at, ByteList bytes, int bits, int count) {
        int unused = count == 2 ? bits & 0xf : count == 3 ? bits & 0x3 : 0;
        if (count == 1 || unused != 0) {
            throw InputException.at(text, at, "The preceding base64 is incomplete.");
        }
        if (count == 2) {
            bytes.add(bits >> 4);
        } else if (count == 3) {
            bytes.add(bits >> 10);
            bytes.add(bits >> 2);
        }
    }
}

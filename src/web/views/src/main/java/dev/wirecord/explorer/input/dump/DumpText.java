package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.Speaker;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;

/** Classifies the text between the rows of a dump. */
final class DumpText {

    private static final int FEWEST_DIGITS_OF_OFFSET = 4;

    private DumpText() {}

    /** Whether a line is blank, or a border that tables have. */
    static boolean isBorder(TextLines lines, int index) {
        String text = lines.text();
        for (int i = lines.start(index); i < lines.end(index); i++) {
            char c = text.charAt(i);
            if ("-+=|".indexOf(c) < 0 && !TextLines.isSpace(c)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a star stands for lines like the one before it. */
    static boolean isRepetition(TextLines lines, int index) {
        return lines.end(index) - lines.start(index) < 40
                && lines.line(index).strip().equals("*");
    }

    /** Whether a line has the digits of the columns over a grid of bytes. */
    static boolean isRuler(TextLines lines, int index) {
        String text = lines.text();
        int end = lines.end(index);
        int expected = 0;
        for (int at = lines.start(index); at < end && expected < 4; at++) {
            int start = at;
            while (at < end && Letters.isOfWord(text.charAt(at))) {
                at++;
            }
            if (at - start > 2 && isHex(text, start, at)) {
                return false;
            }
            boolean isNumber = at - start == 1 || (at - start == 2 && text.charAt(start) == '0');
            if (isNumber && Letters.hexDigit(text.charAt(at - 1)) == expected) {
                expected++;
            } else if (at > start && expected > 0) {
                return false;
            }
        }
        return expected == 4;
    }

    /** Whether a line has nothing but hex, as bytes without an offset do. */
    static boolean isHex(TextLines lines, int index) {
        return isHex(lines.text(), lines.start(index), lines.end(index));
    }

    private static boolean isHex(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            char c = text.charAt(i);
            if (!Letters.isHexDigit(c) && !TextLines.isSpace(c)) {
                return false;
            }
        }
        return true;
    }

    /** Whether a line would be one of the dump, but for a letter in its offset, or without one. */
    static boolean isDamaged(TextLines lines, int index) {
        String text = lines.text();
        int end = lines.end(index);
        int start = TextLines.skipSpaces(text, lines.start(index), end);
        int at = start;
        int digits = 0;
        while (at < end && !TextLines.isSpace(text.charAt(at))) {
            digits += Letters.isHexDigit(text.charAt(at)) ? 1 : 0;
            at++;
        }
        int second = TextLines.skipSpaces(text, at, end);
        int next = second;
        while (next < end && Letters.isHexDigit(text.charAt(next))) {
            next++;
        }
        boolean isBeforeBytes =
                next - second > 1 && (next - second) % 2 == 0 && (next == end || TextLines.isSpace(text.charAt(next)));
        return isHex(lines, index)
                || (isBeforeBytes && at - start >= FEWEST_DIGITS_OF_OFFSET && 4 * digits >= 3 * (at - start));
    }

    /** Whether a line of our own grid says how many bytes are not shown. */
    static boolean isLeftOut(TextLines lines, int index) {
        return lines.text().startsWith("...", lines.start(index))
                && lines.line(index).endsWith(" more bytes");
    }

    /** Whether tshark repeats the bytes of packets that it has shown. */
    static boolean isReassembled(TextLines lines, int index) {
        return lines.text().startsWith("Reassembled TCP", lines.start(index));
    }

    /** Who has sent what comes next: text2pcap has a letter for it, and Netty a word. */
    static Speaker speaker(String line, Speaker otherwise) {
        if (line.equals("I") || line.startsWith("I ") || line.contains(" READ: ")) {
            return Speaker.ONE;
        }
        return line.equals("O") || line.startsWith("O ") || line.contains(" WRITE: ") ? Speaker.OTHER : otherwise;
    }
}

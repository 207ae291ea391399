package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Optional;

/**
 * Parses hexyl's table by rewriting it as a plain dump, with the same lines and columns. The character panels are
 * dropped, because they show a zero byte as the digit 0 in some versions.
 */
public final class HexylForm implements BytesForm {

    private static final String BORDERS = "\u2502\u250a|";
    private static final int OFFSET_END = 9;

    /** The width of eight bytes, with the border after them. */
    private static final int PANEL = 26;

    @Override
    public Optional<GivenBytes> read(String text) {
        TextLines lines = new TextLines(text);
        boolean isTable = false;
        for (int i = 0; i < lines.count() && !isTable; i++) {
            isTable = isRow(lines.line(i)) && hasSecondPanel(lines.line(i));
        }
        if (!isTable) {
            return Optional.empty();
        }
        StringBuilder dump = new StringBuilder();
        for (int i = 0; i < lines.count(); i++) {
            String line = lines.line(i);
            dump.append(isRow(line) ? plainRow(line, i + 1) : line.startsWith("*", 1) ? "*" : line)
                    .append('\n');
        }
        return new DumpForm()
                .read(dump.toString())
                .map(found -> new GivenBytes("a dump of hexyl", found.pieces(), found.notes()));
    }

    private static boolean isRow(String line) {
        if (line.length() < OFFSET_END || (BORDERS + " ").indexOf(line.charAt(0)) < 0) {
            return false;
        }
        for (int i = 1; i < OFFSET_END; i++) {
            if (!Letters.isHexDigit(line.charAt(i))) {
                return false;
            }
        }
        return line.length() == OFFSET_END || line.startsWith(line.charAt(0) + " ", OFFSET_END);
    }

    /** Tells hexyl's rows from Netty's, and from other indented dumps. */
    private static boolean hasSecondPanel(String line) {
        return line.charAt(0) == BORDERS.charAt(0) || (isPanel(line, OFFSET_END) && isPanel(line, OFFSET_END + PANEL));
    }

    /** Returns whether eight padded columns of bytes follow the border at an index. */
    private static boolean isPanel(String line, int border) {
        if (line.length() <= border + PANEL) {
            return false;
        }
        for (int i = border + 1; i < border + PANEL; i += 3) {
            if (line.charAt(i) != ' ') {
                return false;
            }
        }
        char end = line.charAt(border + PANEL);
        return line.charAt(0) == ' ' ? end == ' ' : BORDERS.indexOf(end) >= 0;
    }

    private static String plainRow(String line, int number) {
        StringBuilder row = new StringBuilder(" ").append(line, 1, OFFSET_END);
        // Without borders, trailing spaces are lost, and a third panel looks like the characters.
        boolean hasBorders = line.charAt(0) != ' ';
        String padded = hasBorders ? line : line + " ".repeat(2 * PANEL);
        if (!isPanel(padded, OFFSET_END)) {
            throw new InputException(
                    "Line " + number + " must have single bytes in hex: run hexyl without --base and --group-size.");
        }
        for (int border = OFFSET_END;
                isPanel(padded, border) && (hasBorders || border <= OFFSET_END + PANEL);
                border += PANEL) {
            String panel = padded.substring(border + 1, border + PANEL);
            if (!panel.isBlank()) {
                row.append(border == OFFSET_END ? ':' : '-').append(panel);
            }
        }
        return row.toString();
    }
}

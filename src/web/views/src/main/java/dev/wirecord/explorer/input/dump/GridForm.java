package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Optional;

/**
 * Parses a byte grid copied from a generated page, with each offset, byte and column heading on its own line. Each
 * offset must match the number of preceding bytes.
 */
public final class GridForm implements BytesForm {

    private static final int ROW = 8;
    private static final int SHORTEST_OFFSET = 4;
    private static final String CORNER = "offset";

    @Override
    public Optional<GivenBytes> read(String text) {
        TextLines lines = new TextLines(text);
        ByteList bytes = new ByteList();
        boolean hasHeading = false;
        int origin = -1;
        int counted = 0;
        for (int i = 0; i < lines.count(); i++) {
            int start = TextLines.skipSpaces(lines.text(), lines.start(i), lines.end(i));
            int length = lines.end(i) - start;
            String word = length > 8 ? "" : lines.text().substring(start, start + length);
            if (length == 0) {
                continue;
            }
            boolean isHeading = word.equals(CORNER) || (length == 1 && Letters.isHexDigit(word.charAt(0)));
            if (isHeading && bytes.size() == 0 && origin < 0) {
                hasHeading = true;
                continue;
            }
            int value = value(word);
            if (value < 0 || (length != 2 && length < SHORTEST_OFFSET)) {
                return Optional.empty();
            }
            if (length == 2) {
                bytes.add(value);
                continue;
            }
            if (origin >= 0 && value != origin + bytes.size()) {
                return Optional.empty();
            }
            counted += origin >= 0 && bytes.size() >= ROW ? 1 : 0;
            origin = origin < 0 ? value - bytes.size() : origin;
        }
        return bytes.size() > 0 && origin >= 0 && (hasHeading || counted > 0)
                ? Optional.of(GivenBytes.of("the grid of a page", bytes.toArray()))
                : Optional.empty();
    }

    /** The number that a word has in hex; -1 for another word. */
    private static int value(String word) {
        int value = word.isEmpty() ? -1 : 0;
        for (int i = 0; i < word.length(); i++) {
            int digit = Letters.hexDigit(word.charAt(i));
            if (digit < 0) {
                return -1;
            }
            value = value << 4 | digit;
        }
        return value;
    }
}

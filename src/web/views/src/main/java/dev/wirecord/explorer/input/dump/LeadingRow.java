package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import org.jspecify.annotations.Nullable;

/**
 * The first row of a hex dump that was selected from one of its bytes on. It has no offset, and may lack its first
 * bytes, although its text column is complete:
 *
 * <pre>
 * 00 09 62 69 |...1.......*..bi|
 * 0010 6c 6c 69 6e 67
 * </pre>
 *
 * @param row the line, with an empty offset
 * @param hex its hex groups, after any incomplete one
 * @param isSplit whether the line starts with an odd number of digits
 */
record LeadingRow(DumpRow row, HexRow hex, boolean isSplit) {

    private static final int MAX_LINE_LENGTH = 400;

    /** The bytes in a row of a narrow page. All offsets of a page are multiples of it. */
    static final int NARROW_ROW = 8;

    private static final int WIDE_ROW = 16;

    /** Returns a line as a leading row, or null if it is a heading. */
    static @Nullable LeadingRow of(TextLines lines, int index) {
        String text = lines.text();
        int end = lines.end(index);
        int start = TextLines.skipSpaces(text, lines.start(index), end);
        if (end - start > MAX_LINE_LENGTH) {
            return null;
        }
        int at = start;
        while (at < end && Letters.isHexDigit(text.charAt(at))) {
            at++;
        }
        boolean isSplit = (at - start) % 2 != 0;
        DumpRow row = new DumpRow(
                text, index + 1, 0, "", /* isPrefixed= */ false, /* isMarked= */ false, isSplit ? at : start, end);
        HexRow hex = new HexRow(row);
        LeadingRow leading = new LeadingRow(row, hex, isSplit);
        boolean hasBytes = leading.hasText() || (!hex.isEmpty() && DumpText.isHex(lines, index));
        return hasBytes && !leading.isRuler() ? leading : null;
    }

    /** Returns whether the row ends with a text column between bars, which plain hex cannot have. */
    boolean hasFramedText() {
        return hasText() && row.text().charAt(row.to() - 1) == '|';
    }

    private boolean hasText() {
        return hex.sizeBeforeWiderText() > 0;
    }

    private int size() {
        return hasText() ? hex.sizeBeforeWiderText() : hex.size();
    }

    /** Returns whether the line only numbers the columns: {@code 00 01 ... 0F}. */
    private boolean isRuler() {
        byte[] columns = hex.first(hex.singleBytes());
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != i) {
                return false;
            }
        }
        // A ruler can have a heading above the text column, but that does not show these bytes.
        return hasText() ? columns.length >= WIDE_ROW && !hex.hasText() : columns.length >= NARROW_ROW;
    }

    /** Returns whether a row has the same format, and an offset that leaves room for earlier bytes. */
    boolean canPrecede(DumpRow next) {
        boolean hasSingleBytes =
                hex.singleBytes() >= size() && (next.isOffsetOnly() || new HexRow(next).firstGroup() == 1);
        return !next.isAtZero() && (next.isMarked() || hasSingleBytes);
    }

    /** Returns whether this row and the next have the offset and the widths of a page's byte grid. */
    boolean isOfPage(DumpRow next) {
        HexRow following = new HexRow(next);
        long offset = next.hexOffset();
        return !isSplit
                && next.offset().length() == DumpRow.FEWEST_DIGITS
                && offset % NARROW_ROW == 0
                && size() <= Math.min(offset, WIDE_ROW)
                && following.singleBytes() == following.size()
                && (following.isEmpty() ? size() == offset : following.size() <= WIDE_ROW);
    }

    /** Returns whether the next row can also be a string in plain hex, such as {@code 0008} and eight bytes. */
    boolean mayPrecedeString(DumpRow next) {
        return new HexRow(next).size() == next.hexOffset() && size() != next.hexOffset();
    }

    /**
     * Returns the row's bytes.
     *
     * @param next the following row, or null if there is none
     * @throws InputException if the selection starts inside a byte or an offset
     */
    byte[] bytes(@Nullable DumpRow next) {
        if (isSplit || (next != null && size() > next.hexOffset())) {
            throw row.error(" must start with a whole byte or a whole offset.");
        }
        return hex.first(size());
    }
}

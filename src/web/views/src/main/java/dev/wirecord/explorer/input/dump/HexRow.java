package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Arrays;

/**
 * A row of hex groups, optionally followed by a text column. The text can resemble more groups, so the row length is
 * taken from the next offset, or otherwise from the text column.
 */
final class HexRow {

    /** Format-Hex alone puts one space before the text, behind so many bytes. */
    private static final int FORMAT_HEX_WIDTH = 16;

    private static final int NONE = -1;

    private final DumpRow row;
    private final String text;
    private final byte[] bytes;

    /** The same bytes, with each group in reverse order. */
    private final byte[] turned;

    /** Where each group ends, in the text and among the bytes. */
    private int[] ends = new int[16];

    private int[] sizes = new int[16];
    private int count;

    HexRow(DumpRow row) {
        this.row = row;
        this.text = row.text();
        this.bytes = new byte[(row.to() - row.from()) / 2];
        this.turned = new byte[bytes.length];
        int size = 0;
        int at = row.from();
        while (true) {
            int start = TextLines.skipSpaces(text, at, row.to());
            if (start < row.to() && text.charAt(start) == '-') {
                start = TextLines.skipSpaces(text, start + 1, row.to());
            }
            int end = start;
            while (end < row.to() && Letters.isHexDigit(text.charAt(end))) {
                end++;
            }
            if (end == start || (end - start) % 2 != 0 || !isEndOfGroup(end)) {
                return;
            }
            for (int i = start; i < end; i += 2) {
                bytes[size++] = (byte) (Letters.hexDigit(text.charAt(i)) << 4 | Letters.hexDigit(text.charAt(i + 1)));
            }
            for (int i = 0, length = (end - start) / 2; i < length; i++) {
                turned[size - length + i] = bytes[size - 1 - i];
            }
            add(end, size);
            at = end;
        }
    }

    private boolean isEndOfGroup(int at) {
        return at == row.to() || TextLines.isSpace(text.charAt(at)) || text.charAt(at) == '|' || text.charAt(at) == '-';
    }

    private void add(int end, int size) {
        if (count == ends.length) {
            ends = Arrays.copyOf(ends, 2 * count);
            sizes = Arrays.copyOf(sizes, 2 * count);
        }
        ends[count] = end;
        sizes[count++] = size;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** How many bytes the first group has; 0 without one. */
    int firstGroup() {
        return count == 0 ? 0 : sizes[0];
    }

    /** Returns the number of bytes in all groups. */
    int size() {
        return count == 0 ? 0 : sizes[count - 1];
    }

    /** Returns how many groups at the start of the row have one byte each. */
    int singleBytes() {
        int groups = 0;
        while (groups < count && sizes[groups] == groups + 1) {
            groups++;
        }
        return groups;
    }

    byte[] first(int size) {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the number of bytes before a text column that may also show earlier bytes, or 0 without such a column. */
    int sizeBeforeWiderText() {
        for (int i = count - 1; i >= 0; i--) {
            if (isBeforeGap(i, 2) && TextColumn.endsWith(bytes, sizes[i], text, ends[i], row.to())) {
                return sizes[i];
            }
        }
        return 0;
    }

    /** Whether the bytes are there as text, too. */
    boolean hasText() {
        return findText(false) != NONE;
    }

    private int findText(boolean orTurned) {
        for (int i = 0; i < count; i++) {
            if (isBeforeText(i) || (orTurned && isTurned(i))) {
                return i;
            }
        }
        return NONE;
    }

    boolean has(long size) {
        return find(size) != NONE;
    }

    /** Whether the line can have no more bytes than that. */
    boolean hasAtMost(long size) {
        for (int i = 0; i < count && sizes[i] <= size; i++) {
            if (isBeforeGap(i, 2) || isBeforeText(i)) {
                return true;
            }
        }
        return false;
    }

    private int find(long size) {
        int found = Arrays.binarySearch(sizes, 0, count, (int) Math.min(size, Integer.MAX_VALUE));
        return found >= 0 && (isBeforeGap(found, 2) || isBeforeText(found)) ? found : NONE;
    }

    private boolean isBeforeText(int group) {
        return (isBeforeGap(group, 2) || sizes[group] == FORMAT_HEX_WIDTH)
                && TextColumn.shows(bytes, sizes[group], text, ends[group], row.to());
    }

    /** Whether the line ends behind a group, or a frame, or so many spaces as are never between bytes. */
    private boolean isBeforeGap(int group, int spaces) {
        int end = ends[group];
        int at = TextLines.skipSpaces(text, end, row.to());
        return at == row.to() || text.charAt(at) == '|' || text.charAt(at) == '>' || at - end >= spaces;
    }

    byte[] exactly(long size) {
        int last = find(size);
        if (last == NONE) {
            throw mistake("must have " + size + " bytes to reach the next offset");
        }
        return Arrays.copyOf(isTurned(last) ? turned : bytes, sizes[last]);
    }

    /** Whether the text shows the bytes of each group in the other order, as with xxd -e. */
    private boolean isTurned(int last) {
        return firstGroup() > 1
                && isBeforeGap(last, 2)
                && !isBeforeText(last)
                && TextColumn.shows(turned, sizes[last], text, ends[last], row.to());
    }

    byte[] last(int width) {
        int last = findText(true);
        if (last == NONE && width > 0) {
            last = find(width);
        }
        for (int i = 0; last == NONE && i < count; i++) {
            if (isBeforeGap(i, 3)) {
                last = TextColumn.length(text, ends[i], row.to()) <= sizes[i] ? i : NONE;
                break;
            }
        }
        if (last == NONE) {
            throw mistake("does not show where its bytes end");
        }
        return exactly(sizes[last]);
    }

    /** What is wrong with the line: the letter that ends the digits too early, if there is one. */
    private InputException mistake(String otherwise) {
        int from = count == 0 ? row.from() : ends[count - 1];
        int at = TextLines.skipSpaces(text, from, row.to());
        boolean isBeforeText = at == row.to() || text.charAt(at) == '|' || text.charAt(at) == '>' || at - from > 1;
        if (isBeforeText) {
            return row.error(" " + otherwise + ".");
        }
        int end = at;
        while (end < row.to() && Letters.isHexDigit(text.charAt(end))) {
            end++;
        }
        if (end == row.to() || TextLines.isSpace(text.charAt(end))) {
            return InputException.at(text, at, "\"" + text.substring(at, end) + "\" has an odd number of hex digits.");
        }
        return InputException.at(
                text,
                end,
                "\"" + Letters.shown(text, end) + "\" is not a hex digit"
                        + ((end - at) % 2 != 0 ? ", and the preceding byte has only one digit." : "."));
    }
}

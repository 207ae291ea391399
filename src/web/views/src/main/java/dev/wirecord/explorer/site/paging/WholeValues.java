package dev.wirecord.explorer.site.paging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.wirecord.explain.MessageNode;
import dev.wirecord.explain.TreeLine;
import dev.wirecord.explorer.site.paging.Excerpt.Slice;
import dev.wirecord.json.internal.VisibleText;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Completes the values that a tree abbreviates, as far as an {@link Excerpt} covers them. */
public final class WholeValues {

    private static final String ELLIPSIS = "...";
    private static final String END_OF_CUT_TEXT = ELLIPSIS + "\"";

    private WholeValues() {}

    /**
     * Returns a line's value without abbreviation. Compressed bytes, and the hex of a text, stay abbreviated.
     *
     * @param shown the value as the tree abbreviates it
     */
    public static String of(TreeLine line, String shown, Slice slice) {
        MessageNode node = line.node();
        if (!shown.contains(ELLIPSIS)) {
            return shown;
        }
        String readable = node.readableValue().orElse("");
        if (!readable.isEmpty()) {
            return shown.contains(readable) ? shown : "= " + readable;
        }
        int size = valueSize(node);
        if (size < 0 || node.ownSize() < node.size() || node.decompressed() != null) {
            return shown;
        }
        int start = Math.max(node.offset(), node.end() - size);
        int textEnd = shown.lastIndexOf(END_OF_CUT_TEXT);
        if (textEnd >= 0) {
            return shown.substring(0, shown.indexOf('"'))
                    + text(slice, start, node.end())
                    + shown.substring(textEnd + END_OF_CUT_TEXT.length());
        }
        if (shown.startsWith("= 0x")) {
            int from = Math.max(start, slice.from());
            int to = Math.max(from, slice.to());
            return "= 0x" + HexFormat.of().formatHex(bytes(slice, from, to)) + range(from, to, start, node.end())
                    + shown.substring(shown.indexOf(ELLIPSIS) + ELLIPSIS.length());
        }
        return shown;
    }

    /** Returns the bytes of a slice in hex, for decompressed data, which the byte grid lacks. */
    public static String hex(Slice slice) {
        return HexFormat.of().formatHex(bytes(slice, slice.from(), slice.to()));
    }

    /** Returns the size of a string or of bytes without the length prefix, and -1 for other values. */
    private static int valueSize(MessageNode node) {
        if (node.value() instanceof String text) {
            return text.getBytes(UTF_8).length;
        }
        return node.value() instanceof ByteBuffer bytes ? bytes.remaining() : -1;
    }

    private static String text(Slice slice, int start, int end) {
        int from = characterStart(slice, Math.max(start, slice.from()), start, end);
        int to = characterStart(slice, Math.max(from, slice.to()), start, end);
        String text = new String(bytes(slice, from, to), UTF_8);
        return '"'
                + VisibleText.of(text.replace("\\", "\\\\").replace("\"", "\\\""))
                + '"'
                + range(from, to, start, end);
    }

    /** Moves an offset back to the first byte of its UTF-8 sequence, so that no page splits a character. */
    private static int characterStart(Slice slice, int offset, int start, int end) {
        int first = offset;
        while (first > start && first < end && (slice.source().get(first) & 0xc0) == 0x80) {
            first--;
        }
        return first;
    }

    private static String range(int from, int to, int start, int end) {
        if (from == start && to == end) {
            return "";
        }
        return from == to
                ? " (the value is on other pages)"
                : " (bytes " + (from - start + 1) + " to " + (to - start) + " of " + (end - start) + ")";
    }

    private static byte[] bytes(Slice slice, int from, int to) {
        byte[] bytes = new byte[to - from];
        slice.source().get(from, bytes);
        return bytes;
    }
}

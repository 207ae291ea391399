package dev.wirecord.explorer.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the Markdown around text that was copied from an issue or a chat. */
public final class CodeFence {

    /** The rest of a code block's first line, if it names a language. A word of hex digits is data. */
    private static final Pattern LANGUAGE =
            Pattern.compile(" ?(?!(?:[0-9a-fA-F]{2})+\\s)[A-Za-z][\\w+#-]{0,15}(?=[ \\t\\r]*\\n)");

    /** A code block: its fences are the first and last characters of the range. */
    private record Block(int start, int end) {}

    private CodeFence() {}

    /**
     * Returns the content of the code blocks in a text, or of the code span that is the whole text, on its original lines.
     * Other text is returned unchanged.
     */
    public static String strip(String text) {
        List<Block> blocks = blocks(text);
        if (blocks.isEmpty()) {
            return unwrap(text);
        }
        StringBuilder content = new StringBuilder();
        int next = 0;
        for (Block block : blocks) {
            for (int i = next; i < block.start(); i++) {
                content.append(text.charAt(i) == '\n' ? "\n" : "");
            }
            content.append(unwrap(text.substring(block.start(), block.end())));
            next = block.end();
        }
        return content.toString();
    }

    /** Returns whether {@link #strip} skips text outside the code blocks. */
    public static boolean hasProse(String text) {
        int next = 0;
        for (Block block : blocks(text)) {
            if (!text.substring(next, block.start()).isBlank()) {
                return true;
            }
            next = block.end();
        }
        return next > 0 && !text.substring(next).isBlank();
    }

    /** Finds the fences that start a line. Elsewhere they may be data, as in the text column of a dump. */
    private static List<Block> blocks(String text) {
        List<Block> blocks = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at))) {
                at++;
                continue;
            }
            if (text.startsWith("```", at) || text.startsWith("~~~", at)) {
                int end = endOfBlock(text, at);
                // Tildes without a closing fence may underline a heading.
                if (end < 0 && text.charAt(at) == '~') {
                    break;
                }
                Block block = end < 0
                        ? unpaired(
                                text,
                                at,
                                blocks.isEmpty()
                                        ? 0
                                        : blocks.get(blocks.size() - 1).end())
                        : new Block(at, end);
                blocks.add(block);
                at = block.end();
            }
            int lineEnd = text.indexOf('\n', at);
            at = lineEnd < 0 ? text.length() : lineEnd;
        }
        return blocks;
    }

    /** Returns the block of a last fence, which closes one that starts within a sentence, or else has the rest of the text. */
    private static Block unpaired(String text, int fence, int previousEnd) {
        int opening = text.indexOf("```", previousEnd);
        return opening < fence ? new Block(opening, fence + "```".length()) : new Block(fence, text.length());
    }

    /** Returns the index after the closing fence, or -1. A fence on its own line precedes one that only ends a line. */
    private static int endOfBlock(String text, int start) {
        int from = start;
        while (from < text.length() && text.charAt(from) == text.charAt(start)) {
            from++;
        }
        String fence = text.substring(start, from);
        int endingALine = -1;
        for (int lineStart = from; lineStart < text.length(); ) {
            int lineFeed = text.indexOf('\n', lineStart);
            int lineEnd = lineFeed < 0 ? text.length() : lineFeed;
            String line = text.substring(lineStart, lineEnd).stripTrailing();
            if (line.stripLeading().startsWith(fence)) {
                boolean isClosing = line.strip().equals(fence) || endingALine < 0;
                return isClosing ? lineStart + line.indexOf(fence) + fence.length() : endingALine;
            }
            if (line.endsWith(fence)) {
                endingALine = lineStart + line.length();
                if (lineStart == from) {
                    break;
                }
            }
            lineStart = lineEnd + 1;
        }
        return endingALine;
    }

    /** Returns the content of a text that is one code block or code span, and other text unchanged. */
    private static String unwrap(String text) {
        int start = 0;
        while (start < text.length() && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        char mark = text.startsWith("~~~", start) ? '~' : '`';
        int from = start;
        while (from < text.length() && text.charAt(from) == mark) {
            from++;
        }
        if (from == start) {
            return text;
        }
        int to = text.length();
        while (to > from && Character.isWhitespace(text.charAt(to - 1))) {
            to--;
        }
        int end = to;
        while (to > from && end - to < from - start && text.charAt(to - 1) == mark) {
            to--;
        }
        String content = text.substring(from, to);
        Matcher language = LANGUAGE.matcher(content);
        // Chat programs put the fences on the first and last lines of the data, and have no language.
        boolean isBlock =
                to == end || content.substring(content.lastIndexOf('\n') + 1).isBlank();
        return text.substring(0, start)
                + (isBlock && language.lookingAt() ? content.substring(language.end()) : content);
    }
}

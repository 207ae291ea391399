package dev.wirecord.explorer.command.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Breaks text into lines: first at wide gaps, which stand between columns, then between words. Only a word that is longer
 * than a line is broken itself.
 */
public final class WordWrap {

    /**
     * Words with single spaces between them, and the gap before them. An arrow belongs to both sides. The group is
     * possessive, because a greedy one recurses for each word.
     */
    private static final Pattern COLUMN = Pattern.compile("\\G( *)([^ ]+(?:(?: |(?<=->) +)[^ ]+)*+)");

    private static final Pattern WORD = Pattern.compile("( *)([^ ]+)");
    private static final Pattern WIDE_GAP = Pattern.compile("(?<=[^ ]) {2,}");
    private static final Pattern COLORS = Pattern.compile("\u001b\\[[0-9;]*m");

    private final int rest;
    private final List<String> lines = new ArrayList<>();
    private final StringBuilder line = new StringBuilder();
    private int room;

    private WordWrap(int first, int rest) {
        this.room = first;
        this.rest = rest;
    }

    /**
     * The lines of a text.
     *
     * @param first how many columns the first line may have
     * @param rest how many all others may have
     */
    static List<String> lines(String text, int first, int rest) {
        WordWrap wrap = new WordWrap(first, rest);
        Matcher columns = COLUMN.matcher(text);
        while (columns.find()) {
            wrap.add(columns.group(1), columns.group(2));
        }
        wrap.endLine();
        return wrap.lines;
    }

    /**
     * The lines of a text that has some already, each with a line feed at its end. What is left of a long line is indented,
     * as far as its second column if that is not far.
     */
    public static String fit(String text, int width) {
        StringBuilder fitted = new StringBuilder();
        text.lines().forEach(line -> fitted.append(fitLine(line, width)).append('\n'));
        return fitted.toString();
    }

    private static String fitLine(String line, int width) {
        if (width(line) <= width) {
            return line;
        }
        // A deeper indent could leave no column for the text.
        int indent = Math.min(line.length() - line.stripLeading().length(), width / 2);
        Matcher gap = WIDE_GAP.matcher(line);
        int second = gap.find() ? width(line.substring(0, gap.end())) : width;
        int hanging = second <= width / 3 ? second : indent + 2;
        return " ".repeat(indent)
                + String.join("\n" + " ".repeat(hanging), lines(line.strip(), width - indent, width - hanging));
    }

    /** How many columns a text takes, without what colours it. */
    static int width(String text) {
        String shown = text.indexOf('\u001b') < 0 ? text : COLORS.matcher(text).replaceAll("");
        return shown.codePointCount(0, shown.length());
    }

    /** How many columns the longest word of a text takes. */
    static int longestWord(String text) {
        return Arrays.stream(text.split(" ")).mapToInt(WordWrap::width).max().orElse(0);
    }

    private void add(String gap, String words) {
        if (width(words) <= rest) {
            append(gap, words);
            return;
        }
        Matcher each = WORD.matcher(gap + words);
        while (each.find()) {
            append(each.group(1), each.group(2));
        }
    }

    private void append(String gap, String words) {
        if (line.length() > 0 && width(line.toString()) + gap.length() + width(words) <= room) {
            line.append(gap).append(words);
            return;
        }
        if (line.length() > 0 || (width(words) > room && room < rest)) {
            endLine();
        }
        boolean isBreakable = words.indexOf('\u001b') < 0;
        int start = 0;
        int remaining = width(words);
        while (isBreakable && remaining > room) {
            int end = words.offsetByCodePoints(start, room);
            line.append(words, start, end);
            start = end;
            remaining -= room;
            endLine();
        }
        line.append(words, start, words.length());
    }

    private void endLine() {
        lines.add(line.toString());
        line.setLength(0);
        room = rest;
    }
}

package dev.wirecord.explorer.site;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A paragraph of a message's documentation, with the list that follows it.
 *
 * @param paragraph the text; empty if the block is only a list
 * @param items the list items, without their dashes
 */
public record TextBlock(String paragraph, List<String> items) {

    private static final Pattern BLANK_LINE = Pattern.compile("\\n\\h*\\n");
    private static final Pattern ITEM = Pattern.compile("(?m)^\\h*- ");

    /** Splits plain text into blocks at its blank lines. A line that starts with a dash and a space starts a list item. */
    public static List<TextBlock> split(String text) {
        List<TextBlock> blocks = new ArrayList<>();
        for (String block : BLANK_LINE.split(text, -1)) {
            List<String> parts =
                    Stream.of(ITEM.split(block, -1)).map(String::strip).toList();
            blocks.add(new TextBlock(parts.get(0), parts.subList(1, parts.size())));
        }
        return blocks;
    }
}

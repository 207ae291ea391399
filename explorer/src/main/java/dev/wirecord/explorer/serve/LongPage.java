package dev.wirecord.explorer.serve;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TextRenderer;
import dev.wirecord.explorer.facts.DisplayValues;
import java.util.ArrayList;
import java.util.List;

/**
 * The page of messages that are too long for a page with every byte in it. It shows them as {@code wirecord explain}
 * does: their beginning, their end, and what is wrong in between.
 *
 * @param notes what there is to say of the bytes, a sentence each
 * @param text the explanation, as a terminal shows it
 */
public record LongPage(List<String> notes, String text) {

    /** How many elements of a list are shown at each end. */
    static final int ELEMENTS = 20;

    private static final int ROWS_AT_EACH_END = 16;

    /** The page of what was put into the form. */
    static LongPage of(CodecRegistry registry, FormMessages found) {
        DisplayValues values = new DisplayValues(registry);
        List<String> notes = new ArrayList<>(found.notes());
        List<String> texts = new ArrayList<>();
        for (MessageTree message : found.messages()) {
            MessageTree tree = values.in(message);
            tree.failures().forEach(failure -> notes.add("Invalid bytes: " + failure + "."));
            String bytes = ByteGrid.of(tree, ROWS_AT_EACH_END).toText();
            texts.add(tree.title() + "\n\n" + bytes + "\n" + TextRenderer.render(tree, ELEMENTS));
        }
        return new LongPage(notes, String.join("\n", texts));
    }
}

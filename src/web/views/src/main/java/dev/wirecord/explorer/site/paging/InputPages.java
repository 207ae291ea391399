package dev.wirecord.explorer.site.paging;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.FoundMessages;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.site.MessageView;
import java.util.ArrayList;
import java.util.List;

/** The overview and the numbered pages of the input of "Explain bytes", whether that is served or static. */
public final class InputPages {

    /** The overview of input above this size has only the first messages. */
    private static final int LONG_INPUT = 16 * 1024;

    private static final int FIRST_MESSAGES = 10;

    /**
     * The content of one page.
     *
     * @param notes sentences about the input
     */
    public record Page(List<String> notes, List<MessageView> views, Pager pager) {}

    private final CodecRegistry registry;
    private final GivenBytes given;
    private final MessageChoice choice;
    private final Selection overview;
    private final FoundMessages inOverview;

    /**
     * Reads the input.
     *
     * @throws InputException if it has no message, or the choice does not apply to it
     */
    public InputPages(CodecRegistry registry, GivenBytes given, MessageChoice choice) {
        this.registry = registry;
        this.given = given;
        this.choice = choice;
        this.overview =
                Selection.of(Pager.OVERVIEW, given.bytes().length <= LONG_INPUT ? Integer.MAX_VALUE : FIRST_MESSAGES);
        this.inOverview = FoundMessages.in(given, choice, registry, overview);
    }

    /** Returns the bytes of the input. */
    public byte[] bytes() {
        return given.bytes();
    }

    /** Returns why the input must get no link, or an empty string. Every page's link has the whole input. */
    public String whyPrivate() {
        return inOverview.whyPrivate();
    }

    /** Returns a page, or the last one with a note if the number is too high. */
    public Page page(int number) {
        if (number == Pager.OVERVIEW) {
            boolean isCutShort = inOverview.isCutShort();
            return page(
                    overview, inOverview, isCutShort ? "More messages follow the first " + FIRST_MESSAGES + "." : "");
        }
        return page(number, "");
    }

    private Page page(int number, String note) {
        Selection selection = Selection.of(number, Integer.MAX_VALUE);
        FoundMessages found = FoundMessages.in(given, choice, registry, selection);
        return selection.entries().isEmpty() && note.isEmpty()
                ? page(selection.lastPage(), "There is no page " + number + ". This is the last page.")
                : page(selection, found, note);
    }

    private Page page(Selection selection, FoundMessages found, String note) {
        List<String> notes = new ArrayList<>(found.notes());
        if (!note.isEmpty()) {
            notes.add(note);
        }
        List<MessageView> views = selection.views(registry);
        return new Page(notes, views, selection.pager(views, found.isCutShort()));
    }
}

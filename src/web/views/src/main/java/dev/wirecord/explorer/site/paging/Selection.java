package dev.wirecord.explorer.site.paging;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.TreeWindow;
import dev.wirecord.explorer.input.FoundMessages;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.site.MessageView;
import dev.wirecord.explorer.site.MessageViews;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.DecompressionLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects one page from consecutive messages while they are read. The messages follow each other in one range of
 * {@linkplain TreeWindow positions}, and a page is a fixed number of those. An instance serves one pass over the input.
 */
public final class Selection implements FoundMessages.Filter {

    /** The positions of a page: about 4,000 rows of bytes and fields, which a browser lays out in a moment. */
    private static final long PAGE = 64 * 1024;

    /**
     * The positions before a page whose list elements it repeats. They cover the fields after the last record of a message, which
     * could otherwise be alone on the last page.
     */
    private static final long OVERLAP = 512;

    /** The positions between two messages, which stand for a message's schema and its list of encodings. */
    private static final long BETWEEN_MESSAGES = 2 * 1024;

    /** How many elements the overview of a long message has at each end of a list. */
    private static final int ELEMENTS = 3;

    /** Trees without most of their records can afford more than the explainer's default. */
    private static final DecompressionLimits DECOMPRESSION = new DecompressionLimits(32 << 20, Integer.MAX_VALUE);

    /**
     * A selected message.
     *
     * @param number its number in the input, from 1
     */
    public record Entry(int number, MessageTree tree, Scope scope) {}

    private final int page;
    private final @Nullable TreeWindow window;
    private final int maxMessages;
    private final String hint;
    private final List<Entry> entries = new ArrayList<>();
    private int messages;
    private int recognitions;

    /** The first position of the next message. */
    private long start;

    private Selection(int page, @Nullable TreeWindow window, int maxMessages, String hint) {
        this.page = page;
        this.window = window;
        this.maxMessages = maxMessages;
        this.hint = hint;
    }

    /** Selects a page; {@code maxMessages} limits only the overview. */
    public static Selection of(int page, int maxMessages) {
        return page == Pager.OVERVIEW
                ? new Selection(page, null, maxMessages, "under \"Show all\"")
                : new Selection(
                        page, new TreeWindow((page - 1) * PAGE, page * PAGE), Integer.MAX_VALUE, "on other pages");
    }

    /** Selects the overview or everything, for an explanation without controls. */
    public static Selection withoutPager(boolean isWhole) {
        return new Selection(Pager.OVERVIEW, isWhole ? TreeWindow.ALL : null, Integer.MAX_VALUE, "");
    }

    @Override
    public Explainer of(CodecRegistry registry, int size) {
        TreeWindow next = nextWindow();
        if (TreeWindow.ALL.equals(window) || (next == null && size <= Excerpt.LONGEST_WHOLE)) {
            return new Explainer(registry);
        }
        Explainer explainer = new Explainer(registry, ReadProfile.STRICT, ReadLimits.DEFAULT, DECOMPRESSION);
        return next == null
                ? explainer.abridged(ELEMENTS)
                : explainer.within(new TreeWindow(next.from() - OVERLAP, next.to()));
    }

    /** Returns the window in the positions of the next message. */
    private @Nullable TreeWindow nextWindow() {
        return window == null ? null : new TreeWindow(window.from() - start, window.to() - start);
    }

    @Override
    public boolean add(Recognition found) {
        recognitions++;
        MessageTree tree = found.tree();
        TreeWindow next = nextWindow();
        long length = tree == null || next == null ? 1 : TreeWindow.length(tree.root());
        boolean isShown = next == null || next.overlaps(0, length);
        if (tree != null) {
            messages++;
            start += length + BETWEEN_MESSAGES;
            if (isShown) {
                entries.add(new Entry(messages, tree, new Scope(next, page, hint, 0)));
            }
        }
        return isShown;
    }

    @Override
    public boolean isFull() {
        return window == null ? recognitions >= maxMessages : start >= window.to();
    }

    /** Returns the selected messages. There are none if the page is beyond the last. */
    public List<Entry> entries() {
        return entries;
    }

    /** Returns the views of the selected messages. */
    public List<MessageView> views(CodecRegistry registry) {
        List<MessageView> views = new ArrayList<>();
        for (Entry entry : entries) {
            String number = entry.number() == 1 ? "" : String.valueOf(entry.number());
            String heading = ("Explanation " + number).strip();
            views.add(MessageViews.of(registry, "message" + number, heading, entry.tree(), entry.scope()));
        }
        return views;
    }

    /** Returns the number of the last page of the messages that have been added. */
    public int lastPage() {
        return (int) ((start - BETWEEN_MESSAGES - 1) / PAGE) + 1;
    }

    /** Returns the controls for the views of this selection; {@code hasMore} is whether unread messages follow. */
    public Pager pager(List<MessageView> views, boolean hasMore) {
        if (hint.isEmpty()) {
            return Pager.NONE;
        }
        return page == Pager.OVERVIEW
                ? new Pager(page, 0, hasMore || views.stream().anyMatch(MessageView::isAbridged))
                : new Pager(page, hasMore ? 0 : lastPage(), hasMore || lastPage() > 1);
    }
}

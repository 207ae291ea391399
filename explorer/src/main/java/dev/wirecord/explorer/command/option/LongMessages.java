package dev.wirecord.explorer.command.option;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.ByteGrid;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.storage.TopicMessages;
import java.util.function.UnaryOperator;

/** Explains messages whole, or shows of long ones the beginning, the end, and what is wrong in between. */
public final class LongMessages {

    /** More rows of bytes than anybody reads. */
    private static final int LONGEST_SHORT = 4 * 1024;

    private static final int ROWS_AT_EACH_END = 16;

    private final Explainer whole;
    private final Explainer abridged;
    private final TopicMessages topics;

    /** Makes the explainer of long messages out of that of others. */
    private final UnaryOperator<Explainer> abridge;

    private LongMessages(CodecRegistry registry, TopicMessages topics, UnaryOperator<Explainer> abridge) {
        this.topics = topics;
        this.whole = topics.applyTo(new Explainer(registry));
        this.abridged = abridge.apply(whole);
        this.abridge = abridge;
    }

    /** Long messages are explained like others. */
    public static LongMessages whole(CodecRegistry registry, TopicMessages topics) {
        return new LongMessages(registry, topics, UnaryOperator.identity());
    }

    /** Of the lists in long messages, so many elements are shown at each end. */
    public static LongMessages abridged(CodecRegistry registry, TopicMessages topics, int elements) {
        return new LongMessages(registry, topics, whole -> whole.abridged(Math.max(1, elements)));
    }

    /** The same for the messages of another registry. */
    LongMessages with(CodecRegistry registry) {
        return new LongMessages(registry, topics, abridge);
    }

    /** The explainer for a message of that many bytes. */
    Explainer explainer(int size) {
        return size > LONGEST_SHORT ? abridged : whole;
    }

    /** The bytes of a message that was explained. */
    public ByteGrid grid(MessageTree tree) {
        return explainer(tree.root().size()) == whole ? ByteGrid.of(tree) : ByteGrid.of(tree, ROWS_AT_EACH_END);
    }
}

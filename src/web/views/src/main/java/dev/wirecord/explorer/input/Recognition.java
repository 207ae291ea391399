package dev.wirecord.explorer.input;

import dev.wirecord.explain.MessageTree;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What bytes were taken for.
 *
 * @param name what they are in a few words
 * @param tree their explanation; null for bytes that are no Kafka message at all
 * @param advice what may help, a sentence each
 * @param isGuess whether they may as well be something else
 */
public record Recognition(String name, MessageTree tree, List<String> advice, boolean isGuess) {

    /** Something that the bytes are for certain, or are closest to. */
    public Recognition(String name, MessageTree tree, List<String> advice) {
        this(name, tree, advice, false);
    }

    /** Copies the list. */
    public Recognition {
        Objects.requireNonNull(name, "name");
        advice = List.copyOf(advice);
    }

    /** The same with one more sentence of advice, before the others. */
    public Recognition advised(String sentence) {
        return new Recognition(
                name, tree, Stream.concat(Stream.of(sentence), advice.stream()).toList(), isGuess);
    }

    /** Returns this with a note if its malformed frame has fewer bytes than the input that it stands for. */
    Recognition covering(int size) {
        int unread = tree == null ? 0 : size - tree.root().size();
        return unread <= 0
                ? this
                : advised("The input has " + unread + (unread == 1 ? " more byte" : " more bytes")
                        + " after the malformed frame, but no further whole frame.");
    }

    /** Whether the bytes are sound. */
    public boolean isSound() {
        return tree != null && tree.isSound();
    }
}

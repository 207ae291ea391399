package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.detect.ResponseFinder;
import dev.wirecord.explorer.input.detect.ValueFinder;
import dev.wirecord.explorer.input.detect.ValueTags;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages in bytes that say themselves what they are.
 *
 * @param messages the messages, one after the other; at least one
 * @param notes what else there is to say of the bytes, a sentence each
 * @param isCutShort whether more messages follow
 */
public record FoundMessages(List<MessageTree> messages, List<String> notes, boolean isCutShort) {

    private static final List<String> OPTION_HINTS =
            List.of(Recognizer.BODY_HINT, ResponseFinder.SELECT_HINT, ValueFinder.SELECT_HINT);

    private static final String RESPONSE_HINT =
            "If this is a response, select it under Message, and specify its Version.";

    /**
     * Finds them.
     *
     * @param registry the messages that there may be
     * @param most how many are explained at most
     * @throws InputException when there is none; it says what the bytes are instead
     */
    public static FoundMessages in(
            GivenBytes given, CodecRegistry registry, MessageSequence.Explainers explainers, int most) {
        MessageSequence sequence = new MessageSequence(registry, explainers, given);
        List<Recognition> found = new ArrayList<>();
        while (sequence.hasNext() && found.size() < most) {
            found.add(sequence.next());
        }
        Recognition first = found.get(0);
        List<MessageTree> messages = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        notes.add("Read as " + first.name() + (given.form().isEmpty() ? "" : ", from " + given.form()) + ".");
        notes.addAll(given.notes());
        for (Recognition each : found) {
            notes.addAll(advice(each));
            ValueTags.warning(each.tree()).ifPresent(notes::add);
            if (each.tree() != null) {
                messages.add(each.tree());
            }
        }
        if (messages.isEmpty()) {
            throw new InputException("This is " + first.name() + ". " + String.join(" ", first.advice()));
        }
        return new FoundMessages(messages, notes, sequence.hasNext());
    }

    /** What may help, without what is said in the words of the command's options. */
    private static List<String> advice(Recognition found) {
        return found.advice().stream()
                .filter(advice -> !OPTION_HINTS.contains(advice))
                .map(advice -> advice.equals(Recognizer.RESPONSE_HINT) ? RESPONSE_HINT : advice)
                .toList();
    }
}

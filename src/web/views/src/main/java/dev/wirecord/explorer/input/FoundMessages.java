package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RecordingReader;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explorer.input.detect.ValueTags;
import dev.wirecord.explorer.names.UnknownNameException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What the page "Explain bytes" has found in its input, whether it is served or static.
 *
 * @param notes what else there is to say of the bytes, a sentence each
 * @param isCutShort whether more messages follow
 * @param whyPrivate why the input must stay out of the page's address and the HTTP cache; empty if it may be there
 */
public record FoundMessages(List<String> notes, boolean isCutShort, String whyPrivate) {

    /** The error for a form without text or a file. */
    public static final String EMPTY = "The input is empty. Paste bytes, or choose a file.";

    /** The number of bytes that identify a capture or a recording. */
    private static final int FILE_HEADER = 16;

    /** Receives the messages one after the other, and provides the explainer for the next one. */
    public interface Filter extends MessageSequence.Explainers {

        /** Takes the next message, and returns whether the page shows it. */
        boolean add(Recognition found);

        /** Returns whether the page has no room for further messages. */
        boolean isFull();
    }

    /** Returns the text that a file puts into the form. The page rejects traffic, which must not get into its address. */
    public static String textOf(byte[] file) {
        return isTraffic(file)
                ? HexFormat.of().formatHex(Arrays.copyOf(file, Math.min(file.length, FILE_HEADER)))
                : SavedText.orHex(file);
    }

    private static boolean isTraffic(byte[] bytes) {
        return ForeignBytes.isCapture(bytes) || RecordingReader.isRecording(bytes);
    }

    /**
     * Finds the messages in the input.
     *
     * @param registry the messages that there may be
     * @throws InputException if there is none, or the choice does not apply to the input
     */
    public static FoundMessages in(GivenBytes given, MessageChoice choice, CodecRegistry registry, Filter filter) {
        // No choice makes a capture readable, and detection says what to do with it.
        MessageChoice applied = isTraffic(given.bytes()) ? MessageChoice.AUTOMATIC : choice;
        try {
            return collect(given, applied.explain(given, registry, filter), filter, new SecretCheck(registry));
        } catch (UnknownNameException | KafkaCodecException e) {
            throw new InputException(e.getMessage() + ".");
        }
    }

    private static FoundMessages collect(
            GivenBytes given, Iterator<Recognition> sequence, Filter filter, SecretCheck check) {
        List<Recognition> found = new ArrayList<>();
        Recognition first = sequence.next();
        boolean hasMessage = false;
        for (Recognition each = first;
                each != null;
                each = sequence.hasNext() && !filter.isFull() ? sequence.next() : null) {
            hasMessage |= each.tree() != null;
            if (filter.add(each)) {
                found.add(each);
            }
        }
        Set<String> notes = new LinkedHashSet<>();
        notes.add("Read as " + first.name() + (given.form().isEmpty() ? "" : ", from " + given.form()) + ".");
        notes.addAll(given.notes());
        for (Recognition each : found) {
            if (each.tree() == null && !each.equals(first)) {
                notes.add("The input also has " + each.name() + ".");
            }
            each.advice().forEach(advice -> notes.add(PageAdvice.of(advice)));
            ValueTags.warning(each.tree()).ifPresent(notes::add);
        }
        if (!hasMessage) {
            throw new InputException(
                    "This is " + first.name() + ". " + PageAdvice.of(String.join(" ", first.advice())));
        }
        String whyPrivate = sequence.hasNext() ? SecretCheck.UNREAD : check.objection(found, given);
        return new FoundMessages(List.copyOf(notes), sequence.hasNext(), whyPrivate);
    }
}

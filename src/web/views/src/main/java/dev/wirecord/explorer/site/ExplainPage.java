package dev.wirecord.explorer.site;

import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.List;
import java.util.stream.Stream;

/**
 * The page that explains what is put into it.
 *
 * @param input the text that was put in
 * @param message the name of the message that was chosen; empty for a request that says itself what it is
 * @param version the version that was chosen; empty for the highest
 * @param frame whether the bytes begin with a size prefix and a header
 * @param requests the names of all requests
 * @param responses the names of all responses
 * @param others the names of all other messages
 * @param error why the input could not be explained at all; empty when it could
 * @param notes what else there is to say of the bytes, a sentence each
 * @param views the explanation of each message; none when nothing is explained
 */
public record ExplainPage(
        String input,
        String message,
        String version,
        boolean frame,
        List<String> requests,
        List<String> responses,
        List<String> others,
        String error,
        List<String> notes,
        List<MessageView> views) {

    /** How long a text may be that is shown once more. */
    private static final int LONGEST_INPUT = 256 * 1024;

    /** The page before anything is put in, for some messages to choose from. */
    public static ExplainPage blank(List<MessageSchema> messages) {
        return new ExplainPage(
                "",
                "",
                "",
                true,
                named(messages, MessageType.REQUEST).sorted().toList(),
                named(messages, MessageType.RESPONSE).sorted().toList(),
                messages.stream()
                        .filter(schema -> schema.type() != MessageType.REQUEST && schema.type() != MessageType.RESPONSE)
                        .map(MessageSchema::name)
                        .toList(),
                "",
                List.of(),
                List.of());
    }

    private static Stream<String> named(List<MessageSchema> messages, MessageType type) {
        return messages.stream().filter(schema -> schema.type() == type).map(MessageSchema::name);
    }

    /** The same page for what was put in. */
    public ExplainPage with(String newInput, String newMessage, String newVersion, boolean newFrame) {
        return new ExplainPage(
                newInput, newMessage, newVersion, newFrame, requests, responses, others, error, notes, views);
    }

    /** The same page with the reason why nothing is explained. */
    public ExplainPage refused(String reason) {
        return new ExplainPage(input, message, version, frame, requests, responses, others, reason, notes, views);
    }

    /** The same page with explanations. */
    public ExplainPage explained(List<String> newNotes, List<MessageView> newViews) {
        return new ExplainPage(input, message, version, frame, requests, responses, others, error, newNotes, newViews);
    }

    /** The same page, without an input that would take a browser long to show. */
    public ExplainPage withoutLongInput() {
        return input.length() <= LONGEST_INPUT ? this : with("", message, version, frame);
    }
}

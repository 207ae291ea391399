package dev.wirecord.explorer.site;

import dev.wirecord.explorer.input.MessageChoice;
import dev.wirecord.explorer.site.paging.InputPages;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page that explains what is put into it.
 *
 * @param input the text in the form
 * @param choice the other controls of the form
 * @param requests the names of all requests
 * @param responses the names of all responses
 * @param others the names of all other messages
 * @param error why the input could not be explained at all; empty when it could
 * @param result the server's explanation; null without one
 */
public record ExplainPage(
        String input,
        MessageChoice choice,
        List<String> requests,
        List<String> responses,
        List<String> others,
        String error,
        @Nullable Result result) {

    /** Browsers take long to lay out a text area with more characters. */
    public static final int LONGEST_SHOWN = 256 * 1024;

    /**
     * The server's explanation of the input.
     *
     * @param page the overview, or the requested page
     * @param link the address of this page; empty if the input is private or too long
     * @param whyPrivate why the browser must not store the input; empty if it may
     */
    public record Result(InputPages.Page page, String link, String whyPrivate) {}

    /** Returns whether the input is in the text area. Longer input is in a hidden field. */
    public boolean isInputShown() {
        return input.length() <= LONGEST_SHOWN;
    }

    /** The page before anything is put in, for some messages to choose from. */
    public static ExplainPage blank(List<MessageSchema> messages) {
        return new ExplainPage(
                "",
                MessageChoice.AUTOMATIC,
                named(messages, MessageType.REQUEST).sorted().toList(),
                named(messages, MessageType.RESPONSE).sorted().toList(),
                messages.stream()
                        .filter(schema -> schema.type() != MessageType.REQUEST && schema.type() != MessageType.RESPONSE)
                        .map(MessageSchema::name)
                        .toList(),
                "",
                null);
    }

    private static Stream<String> named(List<MessageSchema> messages, MessageType type) {
        return messages.stream().filter(schema -> schema.type() == type).map(MessageSchema::name);
    }

    /** The same page for what was put in. */
    public ExplainPage with(String newInput, MessageChoice newChoice) {
        return new ExplainPage(newInput, newChoice, requests, responses, others, error, result);
    }

    /** The same page with the reason why nothing is explained. */
    public ExplainPage refused(String reason) {
        return new ExplainPage(input, choice, requests, responses, others, reason, result);
    }

    /** The same page with an explanation. */
    public ExplainPage explained(Result newResult) {
        return new ExplainPage(input, choice, requests, responses, others, error, newResult);
    }
}

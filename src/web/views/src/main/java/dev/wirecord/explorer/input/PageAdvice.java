package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.detect.ResponseFinder;
import dev.wirecord.explorer.input.detect.ValueFinder;
import java.util.List;

/** Rewords advice about the options of {@code wirecord explain} for the controls of the page "Explain bytes". */
final class PageAdvice {

    private record Wording(String command, String page) {}

    private static final List<Wording> WORDINGS = List.of(
            new Wording(
                    Recognizer.RESPONSE_HINT,
                    "If this is a response, select it under Message, and specify its Version."),
            new Wording(
                    Recognizer.BODY_HINT,
                    "If this is a message body, select it under Message, and choose \"the body only\"."),
            new Wording(ResponseFinder.OPTIONS, "under Message, and specify its Version"),
            new Wording(ValueFinder.SELECT_HINT, "Select the message under Message."),
            new Wording(
                    ValueFinder.LOAD_HINT,
                    "Pass its message to \"wirecord serve\" or \"wirecord site\" with --class-path or --schemas."),
            new Wording(
                    ForeignBytes.LIST_FILE,
                    "This page explains messages. To browse the traffic in a file, run"
                            + " \"wirecord explain --site DIR FILE\"."),
            new Wording(ForeignBytes.PASS_INPUT, "Paste bytes, or choose a file."));

    private PageAdvice() {}

    /** Returns the advice in the words of the page. */
    static String of(String advice) {
        String reworded = advice;
        for (Wording wording : WORDINGS) {
            reworded = reworded.replace(wording.command(), wording.page());
        }
        return reworded;
    }
}

package dev.wirecord.explorer.json;

import dev.wirecord.explorer.text.CodeFence;
import java.util.regex.Pattern;

/** Detects JSON without the JSON parser, which would be larger than the rest of the browser script. */
public final class JsonSign {

    /**
     * An object, or a list of objects, lists or texts, also behind a comment. Hex may be in braces or
     * brackets, too, and many logs have a time or a level in some.
     */
    private static final Pattern START = Pattern.compile(
            "\\s*(?!\\s)(?:/[/*]|(?![\\[{(\\s]*(?:0x|\\\\x|[0-9a-fA-F]{2,}\\W))(?:\\{|\\[\\s*[\\[\\]{\"]))");

    private JsonSign() {}

    /** Whether a text is meant as JSON, well-formed or not, also in a Markdown code fence. */
    public static boolean isIn(String text) {
        return START.matcher(CodeFence.strip(text)).lookingAt();
    }
}

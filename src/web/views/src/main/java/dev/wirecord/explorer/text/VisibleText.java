package dev.wirecord.explorer.text;

/** Escapes terminal control characters, line breaks and bidirectional overrides. */
public final class VisibleText {

    private VisibleText() {}

    /** The text on one line, with {@code \}{@code u202e} and the like for what cannot be seen. */
    public static String of(String text) {
        return dev.wirecord.json.internal.VisibleText.of(text);
    }

    /** The same JSON, with escapes in its strings for what cannot be seen. */
    public static String ofJson(String json) {
        return dev.wirecord.json.internal.VisibleText.ofJson(json);
    }
}

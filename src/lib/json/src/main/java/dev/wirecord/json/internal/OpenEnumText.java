package dev.wirecord.json.internal;

import org.jspecify.annotations.Nullable;

/** The text of an unknown {@code OpenEnum} value in the JSON of Jackson, such as {@code unknown(7)}. */
public final class OpenEnumText {

    private static final String PREFIX = "unknown(";

    private OpenEnumText() {}

    /** Returns the text of an unknown code or name. */
    public static String of(String value) {
        return PREFIX + value + ")";
    }

    /** Returns the code or name in such a text, or null for any other text. */
    public static @Nullable String unknownValue(String text) {
        return text.startsWith(PREFIX) && text.endsWith(")")
                ? text.substring(PREFIX.length(), text.length() - 1)
                : null;
    }
}

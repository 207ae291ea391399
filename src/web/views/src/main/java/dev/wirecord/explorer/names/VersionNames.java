package dev.wirecord.explorer.names;

import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.schema.MessageSchema;
import java.util.OptionalInt;

/** Parses message versions such as 4, v4 or latest. */
public final class VersionNames {

    /** Stands for the latest version, whichever that is. */
    public static final String LATEST = "latest";

    private VersionNames() {}

    /** Whether a text asks for the latest version, whichever that is. */
    public static boolean isLatest(String text) {
        return text.strip().equalsIgnoreCase(LATEST);
    }

    /**
     * A version that the message has.
     *
     * @throws UnsupportedVersionException when the text is none; it lists the versions
     */
    public static int version(MessageSchema schema, String text) {
        String typed = text.strip();
        if (isLatest(typed)) {
            return schema.versions().highest();
        }
        return number(typed).stream()
                .filter(schema.versions()::contains)
                .findFirst()
                .orElseThrow(() -> UnsupportedVersionException.notOneOf(
                        schema.name(), schema.versions().toString(), typed));
    }

    /** The number in 4 and v4; empty for other texts. */
    public static OptionalInt number(String text) {
        try {
            return OptionalInt.of(Integer.parseInt(text.strip().replaceFirst("^[vV]", "")));
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }
}

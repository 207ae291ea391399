package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Quotes strings with Jackson's escapes, and with those of {@link VisibleText#ofJson}, in one pass. */
final class JsonStrings {

    private static final HexFormat HEX = HexFormat.of();

    /** The escape of each character below U+0800, or null. */
    private static final @Nullable String[] ESCAPES = new String[0x800];

    static {
        for (int c = 0; c < ESCAPES.length; c++) {
            if (c < ' ' || c == '"' || c == '\\') {
                ESCAPES[c] = new String(JsonStringEncoder.getInstance().quoteAsString(Character.toString(c)));
            } else if (isInvisible(c)) {
                ESCAPES[c] = escape((char) c);
            }
        }
    }

    private JsonStrings() {}

    /** Appends text in quotes. It must not have unpaired surrogates. */
    static void append(StringBuilder out, String text) {
        out.append('"');
        int plain = plainUntil(text, 0);
        if (plain == text.length()) {
            out.append(text);
        } else {
            appendEscaped(out, text, plain);
        }
        out.append('"');
    }

    private static int plainUntil(String text, int from) {
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ESCAPES.length ? ESCAPES[c] != null : isInvisible(text.codePointAt(i))) {
                return i;
            }
        }
        return text.length();
    }

    private static void appendEscaped(StringBuilder out, String text, int firstEscape) {
        int from = 0;
        for (int i = firstEscape; i < text.length(); i = plainUntil(text, from)) {
            out.append(text, from, i);
            char c = text.charAt(i);
            out.append(c < ESCAPES.length ? ESCAPES[c] : escape(c));
            from = i + 1;
            if (Character.isHighSurrogate(c)) {
                out.append(escape(text.charAt(from++)));
            }
        }
        out.append(text, from, text.length());
    }

    private static boolean isInvisible(int codePoint) {
        int type = Character.getType(codePoint);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }

    private static String escape(char c) {
        return "\\u" + HEX.toHexDigits(c);
    }
}

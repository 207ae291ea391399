package dev.wirecord.explorer.command;

import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.SavedText;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Java reads arguments in the encoding of the locale, and puts a replacement character where that fails. What was typed is
 * lost then, so the argument is refused.
 */
public final class ArgumentLetters {

    private static final char REPLACEMENT = '\ufffd';
    private static final int EXCERPT = 20;

    private ArgumentLetters() {}

    /**
     * Refuses arguments that are not what was typed.
     *
     * @throws InputException when letters of one are lost, or others were meant
     */
    public static void require(String... arguments) {
        // Java has no documented way to say how it read the arguments.
        String name = System.getProperty("sun.jnu.encoding", StandardCharsets.UTF_8.name());
        Charset locale = Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
        for (String argument : arguments) {
            int lost = argument.indexOf(REPLACEMENT);
            if (lost >= 0) {
                throw refused(argument, lost, "is not " + locale + ", the encoding of the locale");
            }
            if (!locale.equals(StandardCharsets.UTF_8) && !isAscii(argument) && isUtf8(argument.getBytes(locale))) {
                int first = 0;
                while (argument.charAt(first) < 0x80) {
                    first++;
                }
                throw refused(argument, first, "seems to be UTF-8, and the encoding of the locale is " + locale);
            }
        }
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }

    /** Hardly any text of letters beyond ASCII has bytes that are UTF-8 by chance. */
    private static boolean isUtf8(byte[] bytes) {
        try {
            SavedText.of(bytes);
            return true;
        } catch (InputException e) {
            return false;
        }
    }

    private static InputException refused(String argument, int at, String reason) {
        return new InputException("the text after " + argument.substring(Math.max(0, at - EXCERPT), at)
                + " in an argument " + reason
                + ". Set LC_ALL=C.UTF-8, or pass the text in a file or on standard input, in UTF-8.");
    }
}

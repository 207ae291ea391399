package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.literal.Base64Form;
import dev.wirecord.explorer.input.text.Letters;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Optional;
import java.util.function.Function;

/** The input from a file or pipe: raw bytes, or the bytes that its text encodes. */
final class FileBytes {

    /** A text is hex with a mistake, and no other text, when of four letters three or more are hex digits. */
    private static final int DIGITS_PER_LETTER = 3;

    /** How many letters and digits outside comments decide that. */
    private static final int SAMPLE = 4096;

    private FileBytes() {}

    /**
     * The bytes.
     *
     * @param forms finds those of a text that has the sign of a form
     * @throws InputException when the content is meant as the text of bytes and has a mistake in it; it says where
     */
    static GivenBytes of(byte[] content, Function<String, Optional<GivenBytes>> forms) {
        if (SavedText.beginning(content).isEmpty()) {
            return GivenBytes.raw(content);
        }
        String text = TextLines.normalize(SavedText.ofDump(content));
        Optional<GivenBytes> signed = forms.apply(text);
        if (signed.isPresent()) {
            return signed.get();
        }
        return isMostlyDigits(text) || Base64Form.isMeant(text) ? BytesText.plain(text) : GivenBytes.raw(content);
    }

    private static boolean isMostlyDigits(String text) {
        int digits = 0;
        int letters = 0;
        for (int i = 0; i < text.length() && digits + letters < SAMPLE; i++) {
            char c = text.charAt(i);
            int behind = Letters.behindComment(text, i);
            boolean isPrefix = c == 'x' && i > 0 && "0\\".indexOf(text.charAt(i - 1)) >= 0;
            if (behind > i) {
                i = behind - 1;
            } else if (Letters.isHexDigit(c)) {
                digits++;
            } else if (Character.isLetterOrDigit(c) && !isPrefix) {
                letters++;
            }
        }
        return digits > 0 && digits >= DIGITS_PER_LETTER * letters;
    }
}

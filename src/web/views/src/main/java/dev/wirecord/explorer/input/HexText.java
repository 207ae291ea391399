package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.dump.DumpForm;
import dev.wirecord.explorer.input.dump.GridForm;
import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.explorer.input.text.TextLines;
import java.nio.charset.StandardCharsets;

/** Reads hex digits and hex dumps only. Kept for released programs; {@link BytesText} reads more forms. */
public final class HexText {

    private HexText() {}

    /**
     * Parses a dump, or hex digits with any separators.
     *
     * @throws InputException if the text is neither
     */
    public static byte[] parse(String given) {
        String text = TextLines.normalize(given);
        return new GridForm()
                .read(text)
                .or(() -> new DumpForm().read(text))
                .map(GivenBytes::bytes)
                .orElseGet(() -> HexForm.digits(text, 0, text.length()));
    }

    /** Returns whether a file's content is text that {@link #parse} accepts, and not binary data. */
    public static boolean looksLikeHex(byte[] bytes) {
        for (byte b : bytes) {
            if ((b < ' ' && b != '\n' && b != '\r' && b != '\t') || b == 0x7f) {
                return false;
            }
        }
        try {
            parse(new String(bytes, StandardCharsets.US_ASCII));
            return bytes.length > 0;
        } catch (InputException e) {
            return false;
        }
    }
}

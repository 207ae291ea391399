package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import dev.wirecord.explorer.input.literal.Base64Form;
import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.Letters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses a stream followed in Wireshark or tshark, as YAML or raw hex. Its hex dump and C array formats are handled by
 * the dump and literal parsers.
 */
public final class StreamForm implements BytesForm {

    private static final String FORM = "a stream that Wireshark followed";
    private static final String BINARY = "!!binary";
    private static final String FOLLOWED = "Follow: ";
    private static final String RAW = ",raw";
    private static final String FENCE = "====";

    @Override
    public Optional<GivenBytes> read(String text) {
        if (text.contains(BINARY)) {
            return Optional.of(new GivenBytes(FORM + ", in YAML", yaml(text), List.of()));
        }
        int followed = text.indexOf(FOLLOWED);
        if (followed < 0 || (followed > 0 && text.charAt(followed - 1) != '\n')) {
            return Optional.empty();
        }
        if (!text.substring(followed, lineEnd(text, followed)).strip().endsWith(RAW)) {
            throw InputException.at(
                    text, followed, "The text view of a stream omits bytes. Follow the stream as raw, hex or YAML.");
        }
        return Optional.of(new GivenBytes(FORM, raw(text, lineEnd(text, followed)), List.of()));
    }

    private static int lineEnd(String text, int from) {
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    /** Each value behind the mark of binary ones, up to the next key. The side is a key of its own, before it. */
    private static List<Piece> yaml(String text) {
        List<Piece> pieces = new ArrayList<>();
        Speaker speaker = Speaker.UNKNOWN;
        int from = 0;
        while (from < text.length()) {
            int end = lineEnd(text, from);
            String line = text.substring(from, end).strip();
            int binary = text.indexOf(BINARY, from);
            if (line.startsWith("peer:")) {
                speaker = line.endsWith("0") ? Speaker.ONE : Speaker.OTHER;
            } else if (binary >= 0 && binary < end) {
                int value = binary + BINARY.length();
                int bar = text.indexOf('|', value);
                value = bar >= 0 && bar < end ? bar + 1 : value;
                end = nextKey(text, end);
                for (byte[] bytes : Base64Form.decode(text, value, end)) {
                    pieces.add(new Piece(speaker, 0, bytes));
                }
            }
            from = end + 1;
        }
        return pieces;
    }

    /** The end of the line before the next one that has a colon. */
    private static int nextKey(String text, int lineEnd) {
        int end = lineEnd;
        while (end < text.length()) {
            int next = lineEnd(text, end + 1);
            int colon = text.indexOf(':', end);
            if (colon >= 0 && colon < next) {
                return end;
            }
            end = next;
        }
        return text.length();
    }

    /** A line for each packet; those of the second side begin with a tab. */
    private static List<Piece> raw(String text, int headingEnd) {
        List<Piece> pieces = new ArrayList<>();
        for (int from = headingEnd + 1; from < text.length(); ) {
            int end = lineEnd(text, from);
            String line = text.substring(from, end);
            if (line.startsWith(FENCE)) {
                break;
            }
            boolean isHeading = line.startsWith("Filter: ") || line.startsWith("Node ");
            if (!isHeading && !line.isBlank()) {
                Speaker speaker = Letters.isSpace(line.charAt(0)) ? Speaker.OTHER : Speaker.ONE;
                pieces.add(new Piece(speaker, 0, HexForm.digits(text, from, end)));
            }
            from = end + 1;
        }
        return pieces;
    }
}

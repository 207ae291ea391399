package dev.wirecord.explorer.input.dump;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.explorer.input.text.ByteList;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.Optional;

/** Parses the output of gdb's {@code x/16xb}: each line has an address, an optional symbol and the bytes. */
public final class MemoryForm implements BytesForm {

    private static final String PREFIX = "0x";

    @Override
    public Optional<GivenBytes> read(String text) {
        ByteList bytes = new ByteList();
        int from = 0;
        while (from < text.length()) {
            int end = text.indexOf('\n', from);
            end = end < 0 ? text.length() : end;
            int first = first(text, from, end);
            if (first >= 0) {
                add(bytes, text, first, end);
            } else if (bytes.size() > 0 && !text.substring(from, end).isBlank()) {
                break;
            }
            from = end + 1;
        }
        return bytes.size() == 0 ? Optional.empty() : Optional.of(GivenBytes.of("memory in gdb", bytes.toArray()));
    }

    /** Where the first number of a line is; -1 when the line is another one. */
    private static int first(String text, int from, int end) {
        if (!text.startsWith(PREFIX, from)) {
            return -1;
        }
        int colon = from;
        while (colon < end && text.charAt(colon) != ':') {
            colon++;
        }
        int first = TextLines.skipSpaces(text, Math.min(colon + 1, end), end);
        return first > colon + 1 && first < end && text.startsWith(PREFIX, first) ? first : -1;
    }

    private static void add(ByteList bytes, String text, int first, int lineEnd) {
        for (int at = first; at < lineEnd; at = TextLines.skipSpaces(text, at, lineEnd)) {
            int end = at;
            while (end < lineEnd && !TextLines.isSpace(text.charAt(end))) {
                end++;
            }
            byte[] number = HexForm.digits(text, at, end);
            if (number.length > 1) {
                throw InputException.at(
                        text,
                        at,
                        "The byte order of this multi-byte value is unknown: dump single bytes, as in x/64xb.");
            }
            bytes.add(number, 0, number.length);
            at = end;
        }
    }
}

package dev.wirecord.explorer.input;

import dev.wirecord.explorer.input.dump.DumpForm;
import dev.wirecord.explorer.input.dump.GridForm;
import dev.wirecord.explorer.input.dump.HexylForm;
import dev.wirecord.explorer.input.dump.MemoryForm;
import dev.wirecord.explorer.input.dump.StreamForm;
import dev.wirecord.explorer.input.literal.Base64Form;
import dev.wirecord.explorer.input.literal.HexForm;
import dev.wirecord.explorer.input.literal.LiteralForm;
import dev.wirecord.explorer.input.log.LineForm;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.TextLines;
import java.util.List;
import java.util.Optional;

/**
 * Parses bytes from any supported text format. Each format has a parser that accepts the whole text or none of it;
 * parsers with unambiguous formats are tried first.
 */
public final class BytesText {

    /** Forms with a sign of their own: what has it, and a mistake, is nothing else. */
    private static final List<BytesForm> SIGNED = List.of(
            new GridForm(),
            new MemoryForm(),
            new HexylForm(),
            new DumpForm(),
            new StreamForm(),
            new LiteralForm(),
            new LineForm());

    /** Forms of digits and letters alone: what is no whole one may be another. */
    private static final List<BytesForm> PLAIN = List.of(new HexForm(), new Base64Form());

    private BytesText() {}

    /**
     * The bytes.
     *
     * @throws InputException when the text has none; it says where the form that fits best ends
     */
    public static GivenBytes read(String text) {
        return signed(text).orElseGet(() -> plain(text));
    }

    /**
     * The bytes of a text that has no sign of a form.
     *
     * @throws InputException when it has none
     */
    static GivenBytes plain(String given) {
        String text = TextLines.normalize(given);
        InputException furthest = null;
        for (BytesForm form : PLAIN) {
            try {
                Optional<GivenBytes> found = form.read(text);
                if (found.isPresent()) {
                    return found.get();
                }
            } catch (InputException e) {
                furthest = furthest == null || e.place() > furthest.place() ? e : furthest;
            }
        }
        throw furthest;
    }

    /** The bytes of a text that has the sign of a form. */
    static Optional<GivenBytes> signed(String given) {
        String text = TextLines.normalize(given);
        for (BytesForm form : SIGNED) {
            Optional<GivenBytes> found = form.read(text);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}

package dev.wirecord.explorer.input.literal;

import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.WholeFrames;
import java.util.Optional;

/**
 * Parses byte literals from source code and debuggers: number lists and escaped strings in C, Rust, Go, Java, Python
 * and JavaScript, and Erlang and Elixir binaries, with surrounding names, types, calls and comments.
 */
public final class LiteralForm implements BytesForm {

    @Override
    public Optional<GivenBytes> read(String given) {
        String text = withPlainQuotes(given);
        if (!mayBeOne(text)) {
            return Optional.empty();
        }
        Optional<GivenBytes> literal;
        try {
            literal = parse(text);
        } catch (InputException e) {
            return Optional.of(hexFrames(text).orElseThrow(() -> e));
        }
        return literal.map(found ->
                WholeFrames.fill(found.bytes()) ? found : hexFrames(text).orElse(found));
    }

    /** Reads hex whose separators have another meaning in a literal, such as {@code [00-0e]} or {@code "\x00 \x0e"}. */
    private static Optional<GivenBytes> hexFrames(String text) {
        try {
            return new HexForm().read(text).filter(found -> WholeFrames.fill(found.bytes()));
        } catch (InputException e) {
            return Optional.empty();
        }
    }

    private static Optional<GivenBytes> parse(String text) {
        try {
            return new LiteralReader(text).read();
        } catch (UnterminatedStringException e) {
            String joined = text.replace("\r", "").replace("\n", "");
            if (joined.length() == text.length()) {
                throw e;
            }
            // A terminal or a chat has broken a line within the string.
            return new LiteralReader(joined).read();
        }
    }

    /** Chats and word processors turn quotes into those of books. */
    private static String withPlainQuotes(String text) {
        return text.replace('\u201c', '"')
                .replace('\u201d', '"')
                .replace('\u2018', '\'')
                .replace('\u2019', '\'');
    }

    /** Whether there is a sign that bytes do without in all other forms: quotes, brackets, or a number with its prefix. */
    private static boolean mayBeOne(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ("\"'`[{(<,".indexOf(c) >= 0) {
                return true;
            }
        }
        return false;
    }
}

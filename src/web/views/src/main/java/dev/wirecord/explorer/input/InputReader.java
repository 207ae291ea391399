package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explorer.input.log.ClientLog;
import dev.wirecord.explorer.input.log.JsonForm;
import dev.wirecord.explorer.input.log.JsonTextForm;
import dev.wirecord.explorer.input.log.ProxyForm;
import dev.wirecord.explorer.input.text.BytesForm;
import dev.wirecord.explorer.input.text.TextLines;
import dev.wirecord.explorer.json.JsonSign;
import dev.wirecord.explorer.text.CodeFence;
import java.util.List;
import java.util.Optional;

/** Reads user input: bytes in any format, including packets, and logged messages. */
public final class InputReader {

    private final List<BytesForm> logs;

    private InputReader(List<BytesForm> logs) {
        this.logs = logs;
    }

    /** Reads input that may have messages of a registry. */
    public InputReader(CodecRegistry registry) {
        this(List.of(new JsonForm(registry), new ClientLog(registry), new ProxyForm(registry), new JsonTextForm()));
    }

    /** Reads all but JSON, for which a browser would need a library. */
    public static InputReader withoutJson(CodecRegistry registry) {
        return new InputReader(List.of(new ClientLog(registry), new ProxyForm(registry)));
    }

    /**
     * The bytes of a text that is meant as some.
     *
     * @throws InputException when it is none; it says where
     */
    public GivenBytes text(String text) {
        return PacketPieces.without(log(text).orElseGet(() -> BytesText.read(text)));
    }

    /** The bytes of a text that has the sign of a form, which other JSON has not. */
    public Optional<GivenBytes> signed(String text) {
        return withSign(text).map(PacketPieces::without);
    }

    /**
     * The bytes of a text; nothing when it is JSON that has none.
     *
     * @throws InputException as {@link #text} does
     */
    public Optional<GivenBytes> unlessJson(String text) {
        Optional<GivenBytes> signed = signed(text);
        Optional<GivenBytes> found = signed.isPresent() || JsonSign.isIn(text)
                ? signed
                : Optional.of(PacketPieces.without(BytesText.plain(text)));
        return CodeFence.hasProse(text) ? found.map(bytes -> bytes.extractedFrom(text)) : found;
    }

    /**
     * The bytes of a file or a pipe, which may also hold a text of them.
     *
     * @throws InputException when the text has a mistake; it says where
     */
    public GivenBytes content(byte[] content) {
        return PacketPieces.without(FileBytes.of(content, this::withSign));
    }

    private Optional<GivenBytes> withSign(String text) {
        return log(text).or(() -> BytesText.signed(text));
    }

    private Optional<GivenBytes> log(String given) {
        String text = TextLines.normalize(given);
        for (BytesForm log : logs) {
            Optional<GivenBytes> found = log.read(text);
            if (found.isPresent()) {
                return Optional.of(found.get().extractedFrom(text));
            }
        }
        return Optional.empty();
    }
}

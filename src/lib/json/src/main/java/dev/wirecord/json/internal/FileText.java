package dev.wirecord.json.internal;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.Objects;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a file in UTF-8, or in the encoding that its byte order mark names. The text does not include the mark. */
public final class FileText {

    /** The fix for a file in any other encoding. */
    public static final String ADVICE = "Save the file as UTF-8.";

    /** Replaces invalid bytes. UTF-16 without a mark is often valid UTF-8, but then has this character too. */
    private static final String INVALID = "\0";

    private FileText() {}

    /**
     * Returns the text of a file.
     *
     * @throws JsonTextException if it has another encoding; the message quotes no bytes, because they may be secret
     */
    public static String decode(byte[] file) {
        try (BOMInputStream in = open(new ByteArrayInputStream(file))) {
            return requireValid(decoder(in).decode(content(in, file)).toString());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read an array", e);
        }
    }

    /** Returns text of which only the ASCII characters matter, such as a hex dump or PEM. Invalid bytes become U+FFFD. */
    public static String lenient(byte[] file) {
        try (BOMInputStream in = open(new ByteArrayInputStream(file))) {
            ByteBuffer content = content(in, file);
            return new String(file, content.position(), content.remaining(), charset(in));
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read an array", e);
        }
    }

    /** Returns a reader that also delivers the text before an invalid byte. Pass what it reads to {@link #requireValid}. */
    public static Reader reader(InputStream file) throws IOException {
        BOMInputStream in = open(file);
        return new InputStreamReader(in, decoder(in));
    }

    /**
     * Returns text from a {@link #reader} if all of its bytes were valid.
     *
     * @throws JsonTextException with the position of the first invalid byte in this text
     */
    public static String requireValid(String text) {
        int index = text.indexOf(INVALID);
        if (index < 0) {
            return text;
        }
        throw new JsonTextException(
                "expected text in UTF-8, or in UTF-16 with a byte order mark. " + ADVICE,
                1 + (int) text.chars().limit(index).filter(c -> c == '\n').count(),
                index - text.lastIndexOf('\n', index));
    }

    @SuppressWarnings("deprecation") // the builder needs Commons IO 2.12, and java.nio.file, which TeaVM lacks
    private static BOMInputStream open(InputStream file) throws IOException {
        return new BOMInputStream(file, UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE);
    }

    private static Charset charset(BOMInputStream in) throws IOException {
        return Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
    }

    private static CharsetDecoder decoder(BOMInputStream in) throws IOException {
        return charset(in)
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(INVALID);
    }

    /** Returns the bytes after the mark without copying them, because a dump can be large. */
    private static ByteBuffer content(BOMInputStream in, byte[] file) throws IOException {
        int start = in.hasBOM() ? in.getBOM().length() : 0;
        return ByteBuffer.wrap(file, start, file.length - start);
    }
}

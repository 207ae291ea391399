package dev.wirecord.processor.schemas;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Objects;
import java.util.Optional;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes the files that users keep, such as schemas and locks. Editors and shells may have added a byte order mark. */
public final class FileText {

    /** The reason for a file that {@link #decode} rejects. */
    public static final String OTHER_ENCODING = "It must be saved as UTF-8";

    private FileText() {}

    /** Returns the text of a file in UTF-8, or in the encoding that its byte order mark names; empty for any other file. */
    @SuppressWarnings("deprecation") // the builder needs Commons IO 2.12, and another processor may bring an older one
    public static Optional<String> decode(byte[] file) {
        try (BOMInputStream in =
                new BOMInputStream(new ByteArrayInputStream(file), UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)) {
            String text = Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"))
                    .newDecoder()
                    .decode(ByteBuffer.wrap(in.readAllBytes()))
                    .toString();
            // UTF-16 without a mark is often valid UTF-8, but then has zero bytes.
            return text.contains("\0") ? Optional.empty() : Optional.of(text);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

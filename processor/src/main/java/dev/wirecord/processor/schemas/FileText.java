package dev.wirecord.processor.schemas;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Optional;

/** Decodes the files that users keep, such as schemas and locks. Editors and shells may have added a byte order mark. */
public final class FileText {

    /** The reason for a file that {@link #decode} rejects. */
    public static final String OTHER_ENCODING = "It must be saved as UTF-8";

    private FileText() {}

    /** Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark; empty for any other file. */
    @SuppressWarnings(
            "deprecation") // build tools may choose an older Jackson, which has no newer constructor of IOContext
    public static Optional<String> decode(byte[] file) {
        // Jackson looks for a mark only if it has four bytes.
        byte[] start = {' ', ' ', ' ', ' '};
        System.arraycopy(file, 0, start, 0, Math.min(file.length, start.length));
        IOContext context = new IOContext(new BufferRecycler(), ContentReference.unknown(), false);
        try {
            JsonEncoding encoding = new ByteSourceJsonBootstrapper(context, start, 0, start.length).detectEncoding();
            String text = Charset.forName(encoding.getJavaName())
                    .newDecoder()
                    .decode(ByteBuffer.wrap(file))
                    .toString();
            if (text.startsWith("\ufeff")) {
                return Optional.of(text.substring(1));
            }
            // Any other encoding without a mark is only Jackson's guess.
            return encoding == JsonEncoding.UTF8 ? Optional.of(text) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}

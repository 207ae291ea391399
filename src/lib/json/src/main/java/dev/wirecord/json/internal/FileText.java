package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.json.ByteSourceJsonBootstrapper;
import com.fasterxml.jackson.core.util.BufferRecycler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes a file in UTF-8, or in UTF-16 with a byte order mark. */
public final class FileText {

    private static final String MARK = "\ufeff";

    private FileText() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws JsonTextException if the file has another encoding
     */
    @SuppressWarnings("deprecation") // the only constructor of IOContext that all supported versions of Jackson have
    public static String decode(byte[] file) {
        // Jackson looks for a mark only if it has four bytes.
        byte[] start = {' ', ' ', ' ', ' '};
        System.arraycopy(file, 0, start, 0, Math.min(file.length, start.length));
        IOContext context = new IOContext(new BufferRecycler(), ContentReference.unknown(), false);
        ByteBuffer bytes = ByteBuffer.wrap(file);
        String before = "";
        try {
            JsonEncoding encoding = new ByteSourceJsonBootstrapper(context, start, 0, start.length).detectEncoding();
            Charset charset = Charset.forName(encoding.getJavaName());
            String text = charset.newDecoder().decode(bytes).toString();
            if (text.startsWith(MARK)) {
                return text.substring(1);
            }
            // Any other encoding without a mark is only Jackson's guess.
            if (encoding == JsonEncoding.UTF8) {
                return text;
            }
        } catch (IOException e) {
            // The decoder stops at the first invalid byte.
            before = new String(file, 0, bytes.position(), StandardCharsets.UTF_8);
        }
        int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
        throw new JsonTextException(
                "invalid byte sequence; save the file as UTF-8", line, before.length() - before.lastIndexOf('\n'));
    }
}

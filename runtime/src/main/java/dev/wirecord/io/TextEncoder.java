package dev.wirecord.io;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/** Encodes long strings directly into a buffer, without the temporary arrays of {@link String#getBytes}. */
final class TextEncoder {

    /** The length from which this is worth creating, even for a writer that is used once. */
    static final int MIN_CHARS = 1024;

    private final CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
    private final CharBuffer chunk = CharBuffer.allocate(MIN_CHARS);

    /**
     * Writes UTF-8 from {@code start}.
     *
     * @return the number of bytes, or -1 if they exceed the array or Kafka's limit, or the string has an unpaired surrogate
     */
    int put(String value, byte[] bytes, int start) {

        int capacity = Math.min(bytes.length - start, Output.MAX_STRING_BYTES);
        if (value.length() > capacity) {
            return -1;
        }
        ByteBuffer out = ByteBuffer.wrap(bytes, start, capacity);
        encoder.reset();
        // A high surrogate at the end of a chunk is not consumed, so it starts the next chunk.
        for (int from = 0; from < value.length(); from += chunk.position()) {
            int to = Math.min(value.length(), from + chunk.capacity());
            value.getChars(from, to, chunk.array(), 0);
            if (!encoder.encode(chunk.clear().limit(to - from), out, to == value.length())
                    .isUnderflow()) {
                return -1;
            }
        }
        return out.position() - start;
    }
}

package dev.wirecord.net;

import dev.wirecord.record.Record;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * A record in a topic of a {@link MockBroker}.
 *
 * @param partition the record's partition
 * @param record the record with its bytes and headers
 */
public record MockRecord(int partition, Record record) {

    private static final HexFormat HEX = HexFormat.of().withPrefix("\\x");

    /** Returns the record's offset in its partition. */
    public long offset() {
        return record.offset();
    }

    /** Returns the key decoded as UTF-8, or null if there is none. For a binary key, use {@link #keyBytes}. */
    @SuppressWarnings("NullAway") // with an annotation here, programs on the module path would need JSpecify
    public String key() {
        return text(record.key());
    }

    /** Returns the value decoded as UTF-8, or null for a tombstone. For a binary value, use {@link #valueBytes}. */
    @SuppressWarnings("NullAway") // as above
    public String value() {
        return text(record.value());
    }

    /** Returns a copy of the key's bytes, as a deserializer takes them, or null if there is no key. */
    @SuppressWarnings("NullAway") // as above
    public byte[] keyBytes() {
        return copy(record.key());
    }

    /** Returns a copy of the value's bytes, as a deserializer takes them, or null for a tombstone. */
    @SuppressWarnings("NullAway") // as above
    public byte[] valueBytes() {
        return copy(record.value());
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer buffer) {
        if (buffer == null) {
            return null;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    private static @Nullable String text(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes).toString();
    }

    /**
     * Returns partition, offset, key and value, such as {@code "0@17 key=value"}. Control characters and bytes that are not UTF-8
     * are escaped, as in {@code \x00}.
     */
    @Override
    public String toString() {
        return partition + "@" + offset() + " " + escape(record.key()) + "=" + escape(record.value());
    }

    private static String escape(@Nullable ByteBuffer bytes) {
        if (bytes == null) {
            return "null";
        }
        StringBuilder text = new StringBuilder();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = bytes.duplicate();
        CharBuffer chars = CharBuffer.allocate(rest.remaining());
        while (rest.hasRemaining()) {
            boolean isMalformed =
                    decoder.reset().decode(rest, chars.clear(), true).isError();
            chars.flip().codePoints().forEach(c -> append(text, c));
            if (isMalformed) {
                text.append(HEX.formatHex(new byte[] {rest.get()}));
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, int codePoint) {
        switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
                text.append(HEX.formatHex(Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)));
            default -> text.appendCodePoint(codePoint);
        }
    }
}

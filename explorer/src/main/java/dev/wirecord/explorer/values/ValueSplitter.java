package dev.wirecord.explorer.values;

import dev.wirecord.codec.CodecEntry;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.schemas.codec.SchemaCodec;
import dev.wirecord.io.BigEndian;
import dev.wirecord.io.ByteReader;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.logical.ValueLimits;
import dev.wirecord.schema.MessageSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Splits a consumer's output into record values. A tombstone is null. */
public final class ValueSplitter {

    private static final int MAX_SIZE = 1 << 30;

    /** How {@code kcat -Z} prints a tombstone. */
    private static final byte[] NULL_LINE = "NULL\n".getBytes(StandardCharsets.US_ASCII);

    private ValueSplitter() {}

    /** Returns whether content is raw values. Text never starts with a zero byte, as the versions below 256 do. */
    public static boolean isRaw(byte[] content) {
        int at = 0;
        while (tombstoneSize(content, at) > 0) {
            at += tombstoneSize(content, at);
        }
        return at == content.length || content[at] == 0;
    }

    /**
     * Splits values by their schema, because they can contain newline bytes themselves.
     *
     * @param hasNewlines whether a newline must follow each value but the last, as kcat writes it by default
     * @return false if a value is malformed. Its end is unknown, so {@code values} gets the rest of the input
     */
    public static boolean bySchema(
            MessageSchema schema, byte[] content, boolean hasNewlines, Consumer<byte @Nullable []> values) {
        SchemaCodec codec = new SchemaCodec(
                new CodecEntry(schema.type(), schema.apiKey(), schema.name(), "", schema.versions(), schema.flexible()),
                () -> schema);
        int at = 0;
        while (at < content.length) {
            int tombstone = tombstoneSize(content, at);
            if (tombstone > 0) {
                values.accept(null);
                at += tombstone;
                continue;
            }
            int end = endOfValue(codec, content, at);
            boolean hasNewline = end >= 0 && end < content.length && content[end] == '\n';
            if (end < 0 || (hasNewlines && !hasNewline && end < content.length)) {
                values.accept(Arrays.copyOfRange(content, at, content.length));
                return false;
            }
            values.accept(Arrays.copyOfRange(content, at, end));
            at = hasNewline ? end + 1 : end;
        }
        return true;
    }

    private static int tombstoneSize(byte[] content, int at) {
        if (at < content.length && content[at] == '\n') {
            return 1;
        }
        int end = Math.min(content.length, at + NULL_LINE.length);
        return Arrays.equals(content, at, end, NULL_LINE, 0, NULL_LINE.length) ? NULL_LINE.length : 0;
    }

    /** Returns the end of the value at an offset, or -1 if it is malformed. */
    private static int endOfValue(SchemaCodec codec, byte[] content, int at) {
        ByteReader in = ByteReader.viewOf(
                ByteBuffer.wrap(content, at, content.length - at), ReadProfile.STRICT, ValueLimits.NO_COUNT_LIMITS);
        try {
            codec.read(in, in.readInt16());
            return content.length - in.remaining();
        } catch (KafkaCodecException e) {
            return -1;
        }
    }

    /**
     * Streams values that each follow their int32 size, or -1 for a tombstone, as {@code kcat -f '%R%s'} writes them.
     *
     * @throws InputException if a size is invalid, or the input ends inside a value
     */
    public static void bySize(InputStream in, BooleanSupplier isDone, Consumer<byte @Nullable []> values)
            throws IOException {
        for (long number = 1; !isDone.getAsBoolean(); number++) {
            byte[] prefix = in.readNBytes(Integer.BYTES);
            if (prefix.length == 0) {
                return;
            }
            if (prefix.length < Integer.BYTES) {
                throw invalid(number, "the input ends inside its int32 size");
            }
            int size = BigEndian.getInt(prefix, 0);
            if (size < -1 || size > MAX_SIZE) {
                throw invalid(number, "size must be from -1 to " + MAX_SIZE + ", but was " + size);
            }
            byte[] value = size < 0 ? null : in.readNBytes(size);
            if (value != null && value.length < size) {
                throw invalid(number, "the input ends after " + value.length + " of its " + size + " bytes");
            }
            values.accept(value);
        }
    }

    private static InputException invalid(long number, String reason) {
        return new InputException("value " + number + ": " + reason + "; --sized reads the output of kcat -f '%R%s'");
    }
}

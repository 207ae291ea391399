package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Bytes or record batches, in base64. */
final class BytesForm extends ScalarForm {

    private final boolean isCompact;

    BytesForm(ScalarType type, boolean isCompact) {
        super(type);
        this.isCompact = isCompact;
    }

    /** Decodes base64 as Kafka's converters do, and returns null if it is invalid. */
    static byte @Nullable [] parse(String text) {
        // The JDK is faster. Only Jackson allows whitespace, and only the JDK missing padding.
        if (text.length() % 4 == 0) {
            try {
                return Base64.getDecoder().decode(text);
            } catch (IllegalArgumentException e) {
                // Jackson decides.
            }
        }
        try {
            return TextNode.valueOf(text).binaryValue();
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        return json.is(JsonToken.VALUE_EMBEDDED_OBJECT)
                ? encodeBytes(json.parser.getBinaryValue(), json.out)
                : super.tryEncode(json);
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        return encodeBytes(parse(text), json.out);
    }

    boolean encodeBytes(byte @Nullable [] bytes, BodyBuffer out) {
        if (bytes == null) {
            return false;
        }
        out.putLength(isCompact, Integer.BYTES, bytes.length);
        out.put(bytes);
        return true;
    }

    @Override
    void decode(Decoding bytes) {
        bytes.appendQuoted(Base64.getEncoder().encodeToString(read(bytes.in)));
    }

    private byte[] read(Input in) {
        return in.readByteArray(readLength(in));
    }

    int readLength(Input in) {
        return isCompact ? in.readCompactBytesLength() : in.readBytesLength();
    }

    @Override
    Object get(Input in) {
        return ByteBuffer.wrap(read(in));
    }

    @Override
    @SuppressWarnings("ByteBufferBackingArray") // it wraps a whole array
    void put(BodyBuffer out, Object value) {
        encodeBytes(((ByteBuffer) value).array(), out);
    }

    @Override
    Object read(Decoding bytes) {
        return bytes.in.readByteBuffer(readLength(bytes.in));
    }

    @Override
    String expected() {
        return JsonWords.of(type);
    }
}

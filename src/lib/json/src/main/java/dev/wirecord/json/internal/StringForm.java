package dev.wirecord.json.internal;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.io.Input;
import dev.wirecord.schema.ScalarType;
import dev.wirecord.type.LongText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** A string, or long text, which is bytes on the wire. */
final class StringForm extends ScalarForm {

    private final boolean isCompact;
    private final boolean isLongText;
    private final int lengthWidth;

    StringForm(ScalarType type, boolean isCompact) {
        super(type);
        this.isCompact = isCompact;
        this.isLongText = type == ScalarType.BYTES;
        this.lengthWidth = isLongText ? Integer.BYTES : Short.BYTES;
    }

    @Override
    boolean tryEncode(Encoding json) throws IOException {
        if (!json.is(JsonToken.VALUE_STRING)) {
            return false;
        }
        JsonParser parser = json.parser;
        if (!parser.hasTextCharacters()) {
            return encodeText(parser.getText(), json);
        }
        char[] text = parser.getTextCharacters();
        int from = parser.getTextOffset();
        encodeChars(text, from, from + parser.getTextLength(), json);
        return true;
    }

    @Override
    boolean encodeText(String text, Encoding json) {
        encodeChars(text.toCharArray(), 0, text.length(), json);
        return true;
    }

    private void encodeChars(char[] text, int from, int to, Encoding json) {
        BodyBuffer out = json.out;
        int prefix = out.beginLength(isCompact, lengthWidth);
        int start = out.size();
        int unpaired = out.putUtf8(text, from, to);
        int length = out.size() - start;
        if (unpaired >= 0 && !json.isDropping) {
            String escape = "\\u" + HexFormat.of().toHexDigits(text[unpaired]);
            throw Mismatch.of(
                    "a string with " + escape + ", which is half a surrogate pair", "the other half next to it");
        }
        if (length > ByteWriter.MAX_STRING_BYTES && !isLongText && !json.isDropping) {
            throw Mismatch.of("a string of " + length + " bytes of UTF-8", JsonWords.of(type));
        }
        out.endLength(prefix, isCompact, lengthWidth, length);
    }

    @Override
    void decode(Decoding bytes) {
        Input in = bytes.in;
        int start = in.offset();
        int length = isCompact ? in.readUnsignedVarint() - 1 : isLongText ? in.readInt32() : in.readInt16();
        if (length < 0
                || length > (isLongText ? in.remaining() : Math.min(in.remaining(), ByteWriter.MAX_STRING_BYTES))
                || !JsonStrings.tryAppend(bytes.out, bytes.array, in.take(length), length)) {
            in.moveTo(start);
            JsonStrings.append(bytes.out, get(in));
        }
    }

    @Override
    String get(Input in) {
        if (isLongText) {
            return LongText.fromWire(in.readByteBuffer(isCompact ? in.readCompactBytesLength() : in.readBytesLength()));
        }
        return isCompact ? in.readCompactString() : in.readString();
    }

    @Override
    void put(BodyBuffer out, Object value) {
        byte[] utf8 = ((String) value).getBytes(StandardCharsets.UTF_8);
        out.putLength(isCompact, lengthWidth, utf8.length);
        out.put(utf8);
    }

    @Override
    String expected() {
        return isLongText ? "a string" : JsonWords.of(type);
    }
}

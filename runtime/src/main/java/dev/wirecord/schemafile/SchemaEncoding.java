package dev.wirecord.schemafile;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The text of a schema's file: UTF-8, or UTF-16 as some editors and shells of Windows write it. */
public final class SchemaEncoding {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private SchemaEncoding() {}

    /**
     * The text without a byte order mark.
     *
     * @throws CharacterCodingException when the bytes are none
     */
    public static String of(byte[] bytes) throws CharacterCodingException {
        String text =
                encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(BYTE_ORDER_MARK.length()) : text;
    }

    /** A schema begins with a mark or with a character of ASCII, of which UTF-16 has one byte as zero. */
    private static Charset encoding(byte[] bytes) {
        int first = bytes.length < 2 ? ' ' : bytes[0] & 0xff;
        int second = bytes.length < 2 ? ' ' : bytes[1] & 0xff;
        if (first == 0 || (first == 0xfe && second == 0xff)) {
            return StandardCharsets.UTF_16BE;
        }
        return second == 0 || (first == 0xff && second == 0xfe) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }
}

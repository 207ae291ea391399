package dev.wirecord.processor.lock;

import dev.wirecord.processor.diagnostic.LockProblem;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * The text of a lock. It is written in UTF-8; editors and shells may have saved it with a byte order mark, or in UTF-16.
 * The lock begins with a character of ASCII, so UTF-16 shows in the first two bytes even without a mark.
 */
final class LockEncoding {

    private static final char BYTE_ORDER_MARK = '\ufeff';

    private LockEncoding() {}

    /** Decodes a file, and refuses bytes that are not text. */
    static String decode(byte[] bytes) throws LockFault {
        CharsetDecoder decoder = charset(bytes).newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            int line = (int) (text + "|").lines().count();
            throw new LockFault(LockProblem.LOCK_ENCODING, line, String.valueOf(in.position() + 1));
        }
        return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
    }

    private static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? -1 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        if (first == 0xfeff || (first > 0 && first < 0x100)) {
            return StandardCharsets.UTF_16BE;
        }
        if (first == 0xfffe || (first > 0 && (first & 0xff) == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }
}

package dev.wirecord.conversation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * How a recording is laid out: its name, the version of the format, and entries, each behind its length in an int32. Version 1
 * has for each exchange
 *
 * <pre>
 * int8    flags: 1 for a token of SASL, 2 for a request that is answered
 * int64   when the request came, in seconds since 1970
 * int32   the nanoseconds of that second
 * int64   nanoseconds from the request to its answer; -1 without one
 * int32   length of the client's address, and its UTF-8
 * int32   length of the request's frame, and the frame
 * int32   length of the answer's frame, and the frame; -1 without one
 * </pre>
 *
 * <p>What a later release adds comes behind that and is skipped by this one. It must not resemble the start of an entry,
 * because that is how a corrupt entry length is detected. There are no checksums.
 */
final class RecordingFormat {

    static final int VERSION = 2;

    /** The length of an entry of format 1 with an empty address and empty frames. */
    static final int MIN_ENTRY_LENGTH = 33;

    static final int TOKEN = 1;
    static final int EXPECTS_RESPONSE = 2;

    /** No capture, frame or text begins like this. */
    private static final byte[] NAME = "\u0089WIRECORD\r\n".getBytes(StandardCharsets.ISO_8859_1);

    private RecordingFormat() {}

    /** What a recording begins with. */
    static byte[] beginning() {
        return ByteBuffer.allocate(NAME.length + 1)
                .put(NAME)
                .put((byte) VERSION)
                .array();
    }

    /** Whether bytes begin as a recording does, of whatever version. */
    static boolean isRecording(byte[] bytes) {
        return bytes.length > NAME.length
                && ByteBuffer.wrap(bytes, 0, NAME.length).equals(ByteBuffer.wrap(NAME));
    }

    static int flags(Exchange exchange) {
        return (exchange.isToken() ? TOKEN : 0) + (exchange.expectsResponse() ? EXPECTS_RESPONSE : 0);
    }
}

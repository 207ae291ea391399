package dev.wirecord.conversation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Defines the file format of recordings: a magic string, a version byte, and entries, each with an int32 length prefix. An entry is
 * one exchange:
 *
 * <pre>
 * int8    flags: 1 for a SASL token, 2 for a request that expects a response
 * int64   request time, in seconds since the epoch
 * int32   nanoseconds of that second
 * int64   latency in nanoseconds; -1 without a response
 * int32   length of the client's address, followed by its UTF-8
 * int32   length of the request frame, followed by the frame
 * int32   length of the response frame, followed by the frame; -1 without one
 * int32   since format 2: length of the broker's address, followed by its UTF-8; 0 if unknown
 * </pre>
 *
 * <p>Readers skip fields that a later release appends. Those must not resemble the start of an entry, because that is how a corrupt
 * entry length is detected. There are no checksums.
 */
final class RecordingFormat {

    static final int VERSION = 2;

    /** The length of an entry of format 1 with an empty address and empty frames. */
    static final int MIN_ENTRY_LENGTH = 33;

    static final int TOKEN = 1;
    static final int EXPECTS_RESPONSE = 2;

    /** No capture, frame or text starts with these bytes. */
    private static final byte[] MAGIC = "\u0089WIRECORD\r\n".getBytes(StandardCharsets.ISO_8859_1);

    private RecordingFormat() {}

    /** Returns the magic string and the version byte. */
    static byte[] header() {
        return ByteBuffer.allocate(MAGIC.length + 1)
                .put(MAGIC)
                .put((byte) VERSION)
                .array();
    }

    /** Returns whether bytes start like a recording of any format. */
    static boolean isRecording(byte[] bytes) {
        return bytes.length > MAGIC.length
                && ByteBuffer.wrap(bytes, 0, MAGIC.length).equals(ByteBuffer.wrap(MAGIC));
    }

    static int flags(Exchange exchange) {
        return (exchange.isToken() ? TOKEN : 0) + (exchange.expectsResponse() ? EXPECTS_RESPONSE : 0);
    }
}

package dev.wirecord.net.capture;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Collects the first bytes that a client sends, skips a PROXY protocol header, and detects TLS. */
final class Preamble {

    private static final byte[] PROXY_V1 = "PROXY ".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PROXY_V2 = "\r\n\r\n\0\r\nQUIT\n".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_PROXY_V1 = 107;
    private static final int PROXY_V2_HEADER = 16;

    /** Enough for any PROXY v1 header and a request header after it. */
    private static final int MAX_HEAD = 256;

    private static final int TLS_CHANGE_CIPHER_SPEC = 20;
    private static final int TLS_APPLICATION_DATA = 23;

    private final List<Chunk> chunks = new ArrayList<>();

    /** The stream offset of the first byte after any PROXY header. */
    private long start;

    Preamble(long origin) {
        start = origin;
    }

    /** Returns whether bytes start like a TLS record. As a size prefix, they would exceed the limit for frames. */
    static boolean isTls(ByteBuffer bytes) {
        return bytes.limit() > 2
                && bytes.get(0) >= TLS_CHANGE_CIPHER_SPEC
                && bytes.get(0) <= TLS_APPLICATION_DATA
                && bytes.get(1) == 3
                && (bytes.get(2) & 0xff) <= 4;
    }

    /** Takes a chunk, and returns true once {@link #head} has a request header's worth of bytes, or all that it will get. */
    boolean add(Chunk chunk) {
        chunks.add(chunk);
        ByteBuffer head = head();
        int proxyHeader = proxyHeaderLength(head);
        if (proxyHeader > 0) {
            start += proxyHeader;
            head = head();
        }
        chunks.removeIf(each -> each.end() <= start);
        return chunk.missing() > 0 || (proxyHeader >= 0 && (head.limit() >= FrameChecks.REQUEST_HEADER || isTls(head)));
    }

    /** Returns the length of a PROXY header, 0 if there is none, or -1 if more bytes are needed to tell. */
    private static int proxyHeaderLength(ByteBuffer head) {
        if (startsWith(head, PROXY_V2)) {
            return head.limit() < PROXY_V2_HEADER ? -1 : PROXY_V2_HEADER + IpPacket.uint16(head, PROXY_V2_HEADER - 2);
        }
        if (!startsWith(head, PROXY_V1)) {
            return 0;
        }
        for (int i = 0; i < Math.min(head.limit(), MAX_PROXY_V1); i++) {
            if (head.get(i) == '\n') {
                return i + 1;
            }
        }
        return head.limit() < MAX_PROXY_V1 ? -1 : 0;
    }

    private static boolean startsWith(ByteBuffer bytes, byte[] prefix) {
        return bytes.limit() >= prefix.length && bytes.slice(0, prefix.length).equals(ByteBuffer.wrap(prefix));
    }

    /** Returns the first bytes after the PROXY header. */
    ByteBuffer head() {
        ByteBuffer head = ByteBuffer.allocate(MAX_HEAD);
        for (Chunk chunk : remainder()) {
            head.put(chunk.bytes().slice(0, Math.min(chunk.bytes().limit(), head.remaining())));
        }
        return head.flip();
    }

    /** Returns the chunks after the PROXY header. */
    List<Chunk> remainder() {
        return chunks.stream()
                .filter(chunk -> chunk.end() > start)
                .map(chunk -> chunk.slice(Math.max(start, chunk.offset()), chunk.end()))
                .toList();
    }
}

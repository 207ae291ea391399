package dev.wirecord.explorer.serve;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * An answer to a request.
 *
 * @param status the HTTP status
 * @param mediaType what the content is
 * @param content the content
 * @param headers further headers, which replace the defaults
 */
record Answer(int status, String mediaType, byte[] content, Map<String, String> headers) {

    static final int OK = 200;
    static final int SEE_OTHER = 303;
    static final int NOT_FOUND = 404;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int LENGTH_REQUIRED = 411;
    static final int TOO_LARGE = 413;
    static final int MISDIRECTED = 421;
    static final int FAILED = 500;
    static final int BUSY = 503;

    Answer(int status, String mediaType, byte[] content) {
        this(status, mediaType, content, Map.of());
    }

    /** Returns this answer with one further header. */
    Answer withHeader(String name, String value) {
        return new Answer(status, mediaType, content, Map.of(name, value));
    }

    static Answer redirect(String location) {
        return plain(SEE_OTHER, "See " + location).withHeader("Location", location);
    }

    static Answer html(String page) {
        return html(OK, page);
    }

    static Answer html(int status, String page) {
        return new Answer(status, "text/html; charset=utf-8", page.getBytes(StandardCharsets.UTF_8));
    }

    static Answer plain(int status, String sentence) {
        return new Answer(status, "text/plain; charset=utf-8", (sentence + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The answer to what is too large for the memory that there is. */
    static Answer needsMemory() {
        return plain(TOO_LARGE, "Out of memory; JDK_JAVA_OPTIONS=-Xmx8g raises the Java heap to 8 GB.");
    }

    /** The answer where memory or time is short because of others. */
    static Answer busy() {
        return plain(BUSY, "The server is busy with other large messages. Try again in a moment.");
    }
}

package dev.wirecord.net.capture;

/** The counters behind {@link CaptureLosses#warnings}, in the order of their sentences. */
enum Loss {
    TRUNCATED_PACKETS("packet was", "packets were", "truncated by the snap length; capture with -s 0."),
    IP_FRAGMENTS("IP fragment was", "IP fragments were", "skipped: fragments are not reassembled."),
    MALFORMED_PACKETS("packet with", "packets with", "a truncated or invalid IP or TCP header could not be read."),
    OTHER_PACKETS("packet that is not TCP was", "packets that are not TCP were", "skipped."),
    TLS_CONNECTIONS("connection uses", "connections use", "TLS and cannot be decoded."),
    OTHER_CONNECTIONS("connection without Kafka requests was", "connections without Kafka requests were", "skipped."),
    FAILED_CONNECTS("connection attempt", "connection attempts", "failed on ports without Kafka traffic."),
    AMBIGUOUS_STARTS("connection has", "connections have", "an ambiguous start: no frame boundary was found."),
    RESPONSES_ONLY(
            "connection has", "connections have", "only responses, which cannot be decoded; capture both directions."),
    REQUESTS_ONLY("connection has", "connections have", "only requests; capture both directions to see responses."),
    MISSING_BYTES(
            "byte of Kafka traffic is",
            "bytes of Kafka traffic are",
            "missing, because packets were lost or truncated."),
    TRUNCATED_FRAMES("frame was", "frames were", "captured only in part."),
    SKIPPED_BYTES("byte was", "bytes were", "skipped in search of a frame boundary."),
    LATE_BYTES("byte was", "bytes were", "skipped after the end of a connection."),
    UNMATCHED_RESPONSES("response matches", "responses match", "no request."),
    NEGATIVE_LATENCIES(
            "response has",
            "responses have",
            "an earlier timestamp than the request, so latencies are unreliable; check for clock skew."),
    MALFORMED_FRAMES("frame has", "frames have", "an invalid size or header."),
    EVICTED_CONNECTIONS(
            "Kafka connection was", "Kafka connections were", "evicted to limit memory, so responses may be missing.");

    private final String singular;
    private final String plural;
    private final String rest;

    Loss(String singular, String plural, String rest) {
        this.singular = singular;
        this.plural = plural;
        this.rest = rest;
    }

    String describe(long count) {
        return count + " " + (count == 1 ? singular : plural) + " " + rest;
    }
}

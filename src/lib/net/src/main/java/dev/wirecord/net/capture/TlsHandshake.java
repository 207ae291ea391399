package dev.wirecord.net.capture;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.nio.ByteBuffer;
import java.time.Instant;

/** Reports the failure of a TLS handshake, as far as it is visible without decryption. */
final class TlsHandshake {

    /** A record with an unencrypted alert: content type, version, length, level and description (RFC 8446, 5.1 and 6). */
    private static final int ALERT_RECORD_BYTES = 7;

    private static final int ALERT = 21;
    private static final int FATAL = 2;

    /** Lower ports belong to other protocols, such as HTTPS, unless the capture shows otherwise. */
    private static final int FIRST_USER_PORT = 1024;

    private final TcpEndpoint client;
    private final TcpEndpoint broker;
    private final EventQueue events;
    private boolean hasResponse;

    TlsHandshake(TcpEndpoint client, TcpEndpoint broker, EventQueue events) {
        this.client = client;
        this.broker = broker;
        this.events = events;
    }

    /** Takes a chunk that follows the client's first bytes. */
    void accept(boolean isFromBroker, Chunk chunk) {
        hasResponse |= isFromBroker;
        ByteBuffer bytes = chunk.bytes();
        if (bytes.limit() >= ALERT_RECORD_BYTES
                && Preamble.isTls(bytes)
                && bytes.get(0) == ALERT
                && bytes.getShort(3) == 2
                && bytes.get(5) == FATAL) {
            String sender = isFromBroker ? "broker" : "client";
            report(
                    Kind.TLS_ALERT,
                    chunk.segment().time(),
                    "TLS alert " + alertName(bytes.get(6) & 0xff) + " from the " + sender);
        }
    }

    /** Reports that the broker closed the connection if it has sent nothing, and returns whether that is the case. */
    boolean closedByBroker(Instant time) {
        if (!hasResponse) {
            report(
                    Kind.TLS_HANDSHAKE_CLOSED,
                    time,
                    "the broker closed the connection without a response to the TLS handshake");
        }
        return !hasResponse;
    }

    /** Reports on any user port, because the client's misconfiguration keeps Kafka requests from appearing there. */
    private void report(Kind kind, Instant time, String detail) {
        if (broker.port() >= FIRST_USER_PORT || events.isBrokerPort(broker.port())) {
            events.report(CaptureEvent.of(kind, time, client, broker, detail, 0));
        }
    }

    private static String alertName(int description) {
        return switch (description) {
            case 40 -> "handshake_failure";
            case 42 -> "bad_certificate";
            case 45 -> "certificate_expired";
            case 46 -> "certificate_unknown";
            case 48 -> "unknown_ca";
            case 70 -> "protocol_version";
            case 80 -> "internal_error";
            case 112 -> "unrecognized_name";
            default -> Integer.toString(description);
        };
    }
}

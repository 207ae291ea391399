package dev.wirecord.net.capture;

import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.nio.ByteBuffer;
import java.time.Instant;

/** Observes a connection on which no request has been found, to report at its end what it probably was. */
final class UnidentifiedTraffic {

    private long capturedBytes;
    private long missingBytes;
    private Instant firstTime = Instant.EPOCH;
    private boolean hasTlsRecord;
    private final int[] lastCorrelationId = new int[2];

    /** The number of segments that started like a response with the next correlation id. */
    private final int[] responses = new int[2];

    void observe(int side, Chunk chunk) {
        ByteBuffer bytes = chunk.bytes();
        if (capturedBytes + missingBytes == 0) {
            firstTime = chunk.segment().time();
        }
        capturedBytes += bytes.limit();
        missingBytes += chunk.missing();
        hasTlsRecord |= Preamble.isTls(bytes);
        if (bytes.limit() >= FrameChecks.RESPONSE_HEADER && FrameChecks.isFrameSize(bytes.getInt(0))) {
            int id = bytes.getInt(Integer.BYTES);
            responses[side] += id - lastCorrelationId[side] == 1 ? 1 : 0;
            lastCorrelationId[side] = id;
        }
    }

    void addCaptured(long bytes) {
        capturedBytes += bytes;
    }

    long capturedBytes() {
        return capturedBytes;
    }

    long missingBytes() {
        return missingBytes;
    }

    /**
     * Reports the connection, unless it was idle.
     *
     * @param knownClient the client's side, or -1
     * @param hasNearMiss whether something came close to being accepted as a request
     */
    void report(TcpConnection tcp, int knownClient, boolean hasNearMiss, EventQueue events) {
        // A keep-alive probe can carry one byte.
        if (capturedBytes + missingBytes <= 2) {
            return;
        }
        int client = knownClient >= 0
                ? knownClient
                : responses[0] > 1 && !tcp.direction(1).isSeen() ? 1 : guessClient(tcp, events);
        boolean isOneWay = !tcp.direction(client).isSeen();
        Kind kind = hasTlsRecord ? Kind.TLS : isOneWay ? Kind.RESPONSES_ONLY : Kind.AMBIGUOUS_START;
        String detail = hasTlsRecord
                ? ConnectionDecoder.TLS_DETAIL
                : (isOneWay ? "only responses were captured: " : "ambiguous start, no request found: ") + capturedBytes
                        + " bytes skipped";
        TcpEndpoint broker = tcp.endpoint(1 - client);
        CaptureEvent event = CaptureEvent.of(kind, firstTime, tcp.endpoint(client), broker, detail, capturedBytes);
        if (!hasTlsRecord && (hasNearMiss || (isOneWay && responses[1 - client] > 1))) {
            events.report(event);
        } else {
            events.addIfBrokerPort(broker.port(), event);
        }
    }

    /** Takes the side with a broker's port for the broker, and otherwise the one whose port is less likely to be ephemeral. */
    static int guessClient(TcpConnection tcp, EventQueue events) {
        int first = tcp.endpoint(0).port();
        int second = tcp.endpoint(1).port();
        return events.isBrokerPort(second) || (!events.isBrokerPort(first) && first > second) ? 0 : 1;
    }
}

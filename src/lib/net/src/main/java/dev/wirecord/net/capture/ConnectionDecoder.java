package dev.wirecord.net.capture;

import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.net.capture.CaptureEvent.Kind;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Turns the reassembled bytes of a connection into frames. It determines which side is the client, and searches for a frame boundary
 * wherever it has none. While a candidate for a request is undecided, the other direction is held back, because it may contain the
 * response; both are then replayed in their original order.
 */
final class ConnectionDecoder {

    static final String TLS_DETAIL = "TLS connection, which cannot be decoded";

    /** A chunk to replay. Unless {@code mayBeHeld}, it is from the broker and precedes any undecided request. */
    private record Work(int side, Chunk chunk, boolean mayBeHeld) {}

    private final TcpConnection tcp;
    private final FrameChecks checks;
    private final EventQueue events;
    private final KafkaDirection[] directions = {new KafkaDirection(), new KafkaDirection()};
    private final UnidentifiedTraffic unidentified = new UnidentifiedTraffic();

    /** Chunks to replay. A queue and not recursion, because a replay can lose the boundary again. */
    private final ArrayDeque<Work> work = new ArrayDeque<>(0);

    private int client = -1;
    private @Nullable Preamble preamble;

    /** Null until a request has been found. */
    private @Nullable ExchangeMatcher matcher;

    /** Whether the first bytes of the connection show that it is not plaintext Kafka. */
    private boolean isForeign;

    /** Null unless the client started with a TLS record. */
    private @Nullable TlsHandshake tls;

    ConnectionDecoder(TcpConnection tcp, FrameChecks checks, EventQueue events) {
        this.tcp = tcp;
        this.checks = checks;
        this.events = events;
    }

    /** Returns the client's side, or -1 if it is unknown. */
    int client() {
        return client;
    }

    boolean isKafka() {
        return matcher != null;
    }

    boolean isWaiting() {
        return directions[0].hasCandidate() || directions[1].hasCandidate();
    }

    long bufferedBytes() {
        return directions[0].bufferedBytes()
                + directions[1].bufferedBytes()
                + (matcher == null ? 0 : matcher.bufferedBytes());
    }

    /** Takes the start of one side's stream from the TCP handshake. */
    void opened(int side, int clientSide, long origin) {
        directions[side].origin = origin;
        if (matcher == null && !isWaiting()) {
            client = clientSide;
            preamble = side == client ? new Preamble(origin) : preamble;
        }
    }

    /** Counts captured bytes that are not delivered. */
    void skipped(long bytes) {
        if (matcher == null) {
            unidentified.addCaptured(bytes);
        } else if (bytes > 0) {
            events.count(Loss.SKIPPED_BYTES, bytes);
        }
    }

    /** Takes the next chunk of one side. */
    void accept(int side, Chunk chunk, CaptureTime now) {
        if (isForeign) {
            if (tls != null) {
                tls.accept(side != client, chunk);
            }
            return;
        }
        if (matcher == null) {
            unidentified.observe(side, chunk);
        } else if (chunk.missing() > 0) {
            events.count(Loss.MISSING_BYTES, chunk.missing());
        }
        if (chunk.isGap()) {
            directions[side].addGap(chunk);
        } else if (matcher != null) {
            reportGaps(matcher);
        }
        route(side, chunk, now);
        replay(now);
    }

    private void reportGaps(ExchangeMatcher receiver) {
        directions[client].reportGap(receiver, "client");
        directions[1 - client].reportGap(receiver, "broker");
    }

    private void replay(CaptureTime now) {
        for (Work next = work.poll(); next != null; next = work.poll()) {
            if (next.mayBeHeld()) {
                route(next.side(), next.chunk(), now);
            } else {
                acceptResponses(next.chunk(), now);
            }
        }
    }

    private void route(int side, Chunk chunk, CaptureTime now) {
        KafkaDirection peer = directions[1 - side];
        if (peer.scanner != null && peer.requestRules != null && peer.scanner.hasCandidate()) {
            directions[side].hold(chunk, peer.scanner.end());
            peer.requestRules.observeReply(chunk);
            if (search(1 - side, now, directions[side].heldBytes() > BoundaryScanner.MAX_BUFFERED_BYTES)
                    || client >= 0) {
                return;
            }
        } else if (side == 1 - client) {
            acceptResponses(chunk, now);
            return;
        }
        if (preamble != null) {
            if (preamble.add(chunk)) {
                identify(preamble);
            }
        } else if (client >= 0 || mayBeClient(side)) {
            frame(side, chunk, now);
        } else {
            directions[side].stopSearch();
            directions[1 - side].release(Long.MAX_VALUE, held -> {});
        }
    }

    /** Rules out the side with a broker's port, because its Fetch responses can contain requests as record values. */
    private boolean mayBeClient(int side) {
        return !events.isBrokerPort(tcp.endpoint(side).port())
                || events.isBrokerPort(tcp.endpoint(1 - side).port());
    }

    private void acceptResponses(Chunk chunk, CaptureTime now) {
        KafkaDirection direction = directions[1 - client];
        if (matcher == null) {
            return;
        }
        if (chunk.offset() == direction.origin && direction.assembler == null && direction.scanner == null) {
            if (Preamble.isTls(chunk.bytes())) {
                isForeign = true;
                matcher.report(Kind.TLS_RESPONSE, chunk.segment().time(), "TLS response to a plaintext request", 0);
                return;
            }
            synchronize(1 - client);
        }
        frame(1 - client, chunk, now);
    }

    /** Decides by the first bytes of a connection whether it is Kafka. */
    private void identify(Preamble first) {
        preamble = null;
        ByteBuffer head = first.head();
        boolean hasHeader = head.limit() >= FrameChecks.REQUEST_HEADER;
        boolean isTls = Preamble.isTls(head);
        TcpEndpoint broker = tcp.endpoint(1 - client);
        if (hasHeader
                && FrameChecks.isRequestHeader(head, 0)
                && (events.isBrokerPort(broker.port()) || FrameChecks.apiKey(head, 0) == ApiKeys.API_VERSIONS)) {
            synchronize(client);
        } else if (isTls || (hasHeader && !checks.isRequestStart(head, 0))) {
            isForeign = true;
            tls = isTls ? new TlsHandshake(tcp.endpoint(client), broker, events) : null;
            Kind kind = isTls ? Kind.TLS : Kind.MALFORMED_FRAME;
            String detail = isTls ? TLS_DETAIL : "the connection does not start with a Kafka request";
            Instant time = first.remainder().get(0).segment().time();
            events.addIfBrokerPort(broker.port(), CaptureEvent.of(kind, time, tcp.endpoint(client), broker, detail, 0));
            return;
        }
        prepend(first.remainder().stream()
                .map(chunk -> new Work(client, chunk, true))
                .toList());
    }

    private void prepend(List<Work> chunks) {
        for (int i = chunks.size() - 1; i >= 0; i--) {
            work.addFirst(chunks.get(i));
        }
    }

    private void frame(int side, Chunk chunk, CaptureTime now) {
        KafkaDirection direction = directions[side];
        direction.end = Math.max(direction.end, chunk.end());
        Chunk rest = direction.assembler == null ? chunk : direction.assembler.accept(chunk);
        if (rest == null) {
            return;
        }
        boolean isResponses = side == 1 - client;
        if (matcher != null && isResponses && (rest.missing() > 0 || direction.assembler != null)) {
            matcher.responsesLost();
        } else if (matcher != null && direction.assembler != null) {
            matcher.requestsLost();
        }
        direction.assembler = null;
        if (direction.scanner == null && isResponses && matcher != null) {
            direction.scanner = new BoundaryScanner(new ResponseRules(checks, matcher));
        } else if (direction.scanner == null) {
            boolean isToBroker = events.isBrokerPort(tcp.endpoint(1 - side).port());
            direction.requestRules =
                    new RequestRules(checks, isToBroker, matcher == null ? null : matcher.lastHeader());
            direction.scanner = new BoundaryScanner(direction.requestRules);
        }
        direction.scanner.add(rest);
        search(side, now, rest.missing() > 0);
    }

    /** Continues one side's search, and returns true if it found a boundary and queued the chunks from there for replay. */
    private boolean search(int side, CaptureTime now, boolean isCut) {
        BoundaryScanner scanner = directions[side].scanner;
        if (scanner == null) {
            return false;
        }
        boolean isFound = scanner.search(now, isCut);
        long skipped = scanner.takeSkipped();
        if (matcher != null && skipped > 0) {
            events.count(Loss.SKIPPED_BYTES, skipped);
        }
        List<Work> merged = new ArrayList<>();
        if (isFound) {
            for (Chunk chunk : scanner.remainder()) {
                directions[1 - side].release(chunk.offset(), held -> merged.add(new Work(1 - side, held, true)));
                merged.add(new Work(side, chunk, side != 1 - client));
            }
            directions[1 - side].release(Long.MAX_VALUE, held -> merged.add(new Work(1 - side, held, true)));
            prepend(merged);
            if (matcher == null) {
                long replayed = work.stream()
                        .mapToLong(each -> each.chunk().bytes().limit())
                        .sum();
                events.count(Loss.SKIPPED_BYTES, unidentified.capturedBytes() - replayed);
            }
            synchronize(side);
        } else {
            long offset = scanner.hasCandidate() ? scanner.position() : Long.MAX_VALUE;
            directions[1 - side].release(offset, held -> merged.add(new Work(1 - side, held, false)));
            // While the roles are unknown, the other side's own scanner has these chunks, too.
            prepend(side == client ? merged : List.of());
        }
        return isFound;
    }

    /** Starts to assemble frames at the next chunk of a side. The first side that gets here is the client. */
    private void synchronize(int side) {
        if (matcher == null) {
            client = side;
            TcpEndpoint broker = tcp.endpoint(1 - side);
            matcher = new ExchangeMatcher(tcp, side, events);
            events.addBrokerPort(broker.port());
            events.count(Loss.MISSING_BYTES, unidentified.missingBytes());
            directions[side].release(Long.MAX_VALUE, held -> {});
            directions[1 - side].stopSearch();
            reportGaps(matcher);
        }
        ExchangeMatcher receiver = matcher;
        directions[side].stopSearch();
        directions[side].assembler = new FrameAssembler(
                side == client ? matcher::request : (frame, time, ack) -> receiver.response(frame, time),
                (size, rest, time) -> {
                    receiver.invalidSize(time);
                    // Only a header shows that the four bytes are a size, and not part of a secret.
                    if (side == client && checks.isOversizedRequest(size, rest.bytes())) {
                        directions[side].oversizedBytes = Integer.BYTES + (long) size;
                        directions[side].oversizedStart = rest.offset() - Integer.BYTES;
                    }
                });
    }

    void onTimer(CaptureTime now) {
        for (int side = 0; side < 2; side++) {
            if (directions[side].hasCandidate()) {
                search(side, now, false);
                replay(now);
            }
        }
    }

    /** Reports the frames that were still being sent when one side closed the connection. */
    void reportIncompleteFrames(int closer, Instant time) {
        for (int side = 0; side < 2; side++) {
            KafkaDirection direction = directions[side];
            long size = direction.oversizedBytes;
            long sent = size == 0 ? 0 : direction.end - direction.oversizedStart;
            if (sent >= size && direction.assembler != null) {
                size = direction.assembler.frameBytes();
                sent = direction.assembler.sentBytes();
            }
            if (matcher != null && sent < size) {
                String detail = "connection closed by the " + (closer == client ? "client" : "broker") + " after "
                        + sent + " of " + size + " bytes of a " + (side == client ? "request" : "response");
                Kind kind = side == client ? Kind.CLOSED_INSIDE_REQUEST : Kind.CLOSED_INSIDE_RESPONSE;
                matcher.reportIncomplete(kind, time, detail, size, closer != client);
            }
        }
    }

    /** Decides all searches and emits the incomplete frames, because no more bytes will follow. */
    void flush(CaptureTime now) {
        int first = client >= 0 ? client : UnidentifiedTraffic.guessClient(tcp, events);
        for (int side : new int[] {first, 1 - first, first}) {
            for (boolean isFound = true; isFound; replay(now)) {
                isFound = search(side, now, true);
            }
            FrameAssembler assembler = directions[side].assembler;
            if (assembler != null) {
                directions[side].assembler = null;
                events.count(Loss.SKIPPED_BYTES, assembler.finish());
            }
        }
    }

    /** Reports the in-flight requests, or what the connection was if it had none, and returns whether a request has this outcome. */
    boolean finish(Kind outcome, Instant end) {
        if (matcher != null) {
            reportGaps(matcher);
            return matcher.finish(outcome, end);
        }
        if (!isForeign) {
            unidentified.report(tcp, client, directions[0].hasNearMiss() || directions[1].hasNearMiss(), events);
        }
        return false;
    }

    /** Finishes a connection that one side closed or reset. */
    void finish(int closer, boolean isReset, Instant time) {
        int side = client >= 0 ? client : UnidentifiedTraffic.guessClient(tcp, events);
        Kind byClient = isReset ? Kind.RESET_BY_CLIENT : Kind.CLOSED_BY_CLIENT;
        Kind byBroker = isReset ? Kind.RESET_BY_BROKER : Kind.CLOSED_BY_BROKER;
        TcpEndpoint broker = tcp.endpoint(1 - side);
        if (tls != null && closer != side && tls.closedByBroker(time)) {
            return;
        }
        if (matcher != null && closer != side) {
            matcher.reportAcksZeroDisconnect(time);
        }
        if (!finish(closer == side ? byClient : byBroker, time) && isReset && events.isBrokerPort(broker.port())) {
            String detail = "connection reset by the " + (closer == side ? "client" : "broker");
            events.report(CaptureEvent.of(Kind.CONNECTION_RESET, time, tcp.endpoint(side), broker, detail, 0));
        }
    }
}

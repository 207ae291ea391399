package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.ClientTraffic.bytes;
import static dev.wirecord.net.capture.TcpScript.BROKER;
import static dev.wirecord.net.capture.TcpScript.CLIENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.conversation.Exchange;
import dev.wirecord.net.capture.TcpScript.Sent;
import dev.wirecord.support.Seeds;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Packetizes the traffic of kafka-clients, and then drops, duplicates, reorders, splits and truncates the packets.
 * Exchanges whose bytes are all in the capture must keep their pairing and latency, and no exchange may be invented or
 * mispaired.
 *
 * <p>It uses a checked-in recording, so that it is deterministic. {@code -Dcapture.live=true} uses fresh traffic,
 * {@code -Dcapture.update=true} replaces the recording, and {@code -Dcapture.rounds=N} sets the number of seeds.
 */
@Tag("slow")
class ImperfectCapturePropertyTest {

    private static final int ROUNDS = Integer.getInteger("capture.rounds", Seeds.count(60));
    private static final int LOOKALIKE_PORT = 40000;
    private static final int[] SEGMENT_SIZES = {7, 40, 536, 1460, 60_000};

    /** Explores fresh traffic. That is not for CI, where a rare payload that defeats a heuristic would fail at random. */
    private static final boolean IS_LIVE = Boolean.getBoolean("capture.live");

    /** An exchange and the stream offsets of its frames. */
    private record Expected(int port, Exchange original, long requestOffset, long responseOffset) {}

    enum Fault {
        NONE,
        DROP,
        DUPLICATE,
        REORDER,
        TRUNCATE,
        SNAP_LENGTH,
        LATE_START,
        ALL,
        ALL_ONE_WAY
    }

    @ParameterizedTest
    @EnumSource
    void untouchedExchangesKeepTheirPairingAndLatency(Fault fault) throws Exception {
        check(IS_LIVE ? ClientTraffic.record() : ClientTraffic.load(), fault);
    }

    /** With every byte captured in order, the reader needs no heuristics, so the result cannot depend on the traffic. */
    @Test
    void liveTrafficIsReadCompletely() throws Exception {
        check(ClientTraffic.record(), Fault.NONE);
    }

    private static void check(List<List<Exchange>> connections, Fault fault) {
        List<List<Exchange>> others = connections.stream()
                .filter(each -> !hasClientId(each, "lookalike"))
                .toList();
        int untouched = 0;
        for (int seed = 0; seed < ROUNDS; seed++) {
            Random random = new Random(seed * 31L + fault.name().hashCode());
            List<Expected> expected = new ArrayList<>();
            List<Sent> sent = new ArrayList<>();
            sent.addAll(packetize(
                    connection(connections, random.nextBoolean() ? "lookalike-producer" : "lookalike-consumer"),
                    LOOKALIKE_PORT,
                    random,
                    expected));
            for (int i = 1; i < 4; i++) {
                sent.addAll(packetize(others.get(random.nextInt(others.size())), LOOKALIKE_PORT + i, random, expected));
            }
            sent.sort(Comparator.comparingLong(Sent::millis));
            List<Sent> captured = inject(fault, sent, random);
            Listing listing = Listing.of(TcpScript.pcap(captured));

            untouched += verify(expected, captured, listing, fault, fault + ", seed " + seed);
            if (fault == Fault.NONE || fault == Fault.DUPLICATE || fault == Fault.REORDER) {
                assertEquals(List.of(), listing.warnings(), "seed " + seed);
                assertEquals(expected.size(), listing.events().size(), "seed " + seed);
            }
        }
        assertTrue(untouched > 5 * ROUNDS, untouched + " untouched exchanges");
    }

    private static boolean hasClientId(List<Exchange> connection, String clientId) {
        return new String(bytes(connection.get(0).frame()), StandardCharsets.ISO_8859_1).contains(clientId);
    }

    /** Returns a client's longest connection. */
    private static List<Exchange> connection(List<List<Exchange>> connections, String clientId) {
        return connections.stream()
                .filter(each -> hasClientId(each, clientId))
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
    }

    /** Sends up to three requests back to back and then their responses, so that segments span frames. */
    private static List<Sent> packetize(List<Exchange> exchanges, int port, Random random, List<Expected> expected) {
        int wrapsSoon = -random.nextInt(2000);
        TcpScript tcp = new TcpScript(
                port, random.nextBoolean() ? 9092 : 19000 + random.nextInt(1000), wrapsSoon, random.nextInt());
        int segmentSize = SEGMENT_SIZES[random.nextInt(SEGMENT_SIZES.length)];
        long millis = random.nextInt(100);
        tcp.connect(millis);
        for (int i = 0; i < exchanges.size(); ) {
            ByteArrayOutputStream[] streams = {new ByteArrayOutputStream(), new ByteArrayOutputStream()};
            for (int end = Math.min(exchanges.size(), i + 1 + random.nextInt(3)); i < end; i++) {
                Exchange exchange = exchanges.get(i);
                expected.add(new Expected(
                        port,
                        exchange,
                        tcp.offsets[CLIENT] + streams[CLIENT].size(),
                        tcp.offsets[BROKER] + streams[BROKER].size()));
                streams[CLIENT].writeBytes(bytes(exchange.frame()));
                exchange.answer().ifPresent(response -> streams[BROKER].writeBytes(bytes(response)));
            }
            for (int side = CLIENT; side <= BROKER; side++) {
                millis += random.nextInt(4) == 0 ? random.nextInt(3000) : 2;
                byte[] stream = streams[side].toByteArray();
                for (int at = 0; at < stream.length; ) {
                    int end = Math.min(
                            stream.length, at + (random.nextBoolean() ? segmentSize : 1 + random.nextInt(segmentSize)));
                    millis += random.nextInt(2);
                    tcp.send(side, millis, Arrays.copyOfRange(stream, at, end));
                    at = end;
                }
                if (random.nextBoolean()) {
                    tcp.flags(1 - side, millis, TcpScript.ACK);
                }
            }
        }
        if (random.nextBoolean()) {
            tcp.flags(CLIENT, millis, TcpScript.FIN | TcpScript.ACK)
                    .flags(BROKER, millis + 1, TcpScript.FIN | TcpScript.ACK);
        }
        return tcp.flags(CLIENT, millis + 1, TcpScript.ACK).packets;
    }

    private static List<Sent> inject(Fault fault, List<Sent> sent, Random random) {
        boolean isAll = fault == Fault.ALL || fault == Fault.ALL_ONE_WAY;
        boolean isLate = fault == Fault.LATE_START || (isAll && random.nextBoolean());
        int percent = random.nextBoolean() ? 1 : 5;
        List<Sent> packets = new ArrayList<>(sent.subList(isLate ? random.nextInt(sent.size() / 2) : 0, sent.size()));
        // Until one request has shown the client id, a frame in a record value that a gap follows is indistinguishable
        // from a request.
        Predicate<Sent> isHit = packet -> random.nextInt(100) < percent
                && !(packet.port() == LOOKALIKE_PORT && (isLate || (packet.side() == CLIENT && packet.offset() < 150)));
        packets.removeIf(packet -> (fault == Fault.ALL_ONE_WAY && packet.side() == BROKER)
                || ((isAll || fault == Fault.DROP) && isHit.test(packet)));
        packets.replaceAll(packet -> fault == Fault.SNAP_LENGTH
                ? packet.truncate(200)
                : (isAll || fault == Fault.TRUNCATE) && isHit.test(packet)
                        ? packet.truncate(random.nextInt(packet.length() + 1))
                        : packet);
        // If its SYN is lost or late, the first payload of a direction defines its start, so it stays in place.
        Set<Sent> firsts = new HashSet<>(packets.stream()
                .filter(packet -> packet.length() > 0)
                .collect(Collectors.toMap(
                        packet -> 2 * packet.port() + packet.side(), packet -> packet, (first, later) -> first))
                .values());
        for (int i = packets.size() - 1; i >= 0; i--) {
            int later = Math.min(packets.size() - 1, i + 1 + random.nextInt(6));
            if ((isAll || fault == Fault.DUPLICATE) && random.nextInt(10) == 0) {
                packets.add(later + 1, packets.get(i));
            } else if (random.nextInt(10) == 0
                    && (isAll || fault == Fault.REORDER)
                    && !firsts.contains(packets.get(i))) {
                packets.add(later, packets.remove(i));
            }
        }
        return packets;
    }

    private static int verify(
            List<Expected> expected, List<Sent> captured, Listing listing, Fault fault, String context) {
        Map<String, Exchange> listed = new HashMap<>();
        for (Exchange exchange : listing.exchanges()) {
            String key = exchange.client() + " " + exchange.id();
            assertNull(listed.put(key, exchange), () -> context + ": listed twice: " + key);
        }
        Map<Integer, List<Sent>> byPort = captured.stream()
                .sorted(Comparator.comparingLong(Sent::offset))
                .collect(Collectors.groupingBy(Sent::port));
        int untouched = 0;
        for (Expected each : expected) {
            Exchange original = each.original();
            String key = "192.0.2.1:" + each.port() + " " + original.id();
            Exchange actual = listed.remove(key);
            if (actual != null) {
                assertTrue(isPrefix(actual.frame(), original.frame()), context + ": wrong request: " + key);
                actual.answer()
                        .ifPresent(response -> assertTrue(
                                isPrefix(response, original.answer().orElseThrow()), context + ": mispaired: " + key));
            }
            List<Sent> packets = byPort.getOrDefault(each.port(), List.of());
            Optional<ByteBuffer> response = fault == Fault.ALL_ONE_WAY ? Optional.empty() : original.answer();
            long requestTime = completionTime(
                    packets, CLIENT, each.requestOffset(), original.frame().remaining());
            long responseTime = response.map(
                            frame -> completionTime(packets, BROKER, each.responseOffset(), frame.remaining()))
                    .orElse(0L);
            if (requestTime >= 0 && responseTime >= 0) {
                untouched++;
                String message = context + ": " + key;
                assertNotNull(actual, message);
                assertEquals(original.frame(), actual.frame(), message);
                assertEquals(response, actual.answer(), message);
                assertEquals(TcpScript.START.plusMillis(requestTime), actual.time(), message);
                assertEquals(
                        response.map(any -> Duration.ofMillis(responseTime - requestTime)), actual.latency(), message);
            }
        }
        assertEquals(Set.of(), listed.keySet(), context + ": invented");
        return untouched;
    }

    private static boolean isPrefix(ByteBuffer prefix, ByteBuffer frame) {
        return prefix.remaining() <= frame.remaining()
                && prefix.equals(frame.slice().limit(prefix.remaining()));
    }

    /** Returns the time of a frame's last packet, or -1 if the capture lacks any of its bytes. */
    private static long completionTime(List<Sent> byOffset, int side, long offset, int length) {
        long next = offset;
        for (Sent packet : byOffset) {
            if (packet.side() == side && packet.offset() <= next) {
                next = Math.max(next, packet.offset() + packet.captured());
                if (next >= offset + length) {
                    return packet.millis();
                }
            }
        }
        return -1;
    }
}

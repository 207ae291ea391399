package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.Packets.ACK;
import static dev.wirecord.net.capture.Packets.FIN;
import static dev.wirecord.net.capture.Packets.SYN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.net.capture.Packets.Link;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CaptureReaderTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.load();

    /** A heartbeat in version 0: group "g", generation 1, member "m", by a client named "test". */
    private static byte[] request(int correlationId) {
        return hex("00000018 000c 0000 " + number(correlationId) + " 0004 74657374 0001 67 00000001 0001 6d");
    }

    private static byte[] response(int correlationId) {
        return hex("00000006 " + number(correlationId) + " 0000");
    }

    private static String number(int value) {
        return String.format("%08x", value);
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private CaptureLosses losses = new CaptureLosses();

    private List<Exchange> read(byte[] file) throws IOException {
        List<Exchange> exchanges = new ArrayList<>();
        try (CaptureReader capture = new CaptureReader(new ByteArrayInputStream(file), REGISTRY)) {
            for (Optional<Exchange> next = capture.next(); next.isPresent(); next = capture.next()) {
                exchanges.add(next.get());
            }
            losses = capture.losses();
        }
        return exchanges;
    }

    private static void assertResponded(int correlationId, Exchange exchange) {
        assertEquals(new RequestId(12, 0, correlationId), exchange.id());
        assertEquals(ByteBuffer.wrap(request(correlationId)), exchange.frame());
        assertEquals(Optional.of(ByteBuffer.wrap(response(correlationId))), exchange.answer());
    }

    @ParameterizedTest
    @EnumSource
    void anExchangeIsReadOnEveryLinkType(Link link) throws IOException {
        List<Exchange> exchanges = read(new Packets(link)
                .client(99, SYN)
                .broker(-2, SYN | ACK)
                .client(100, ACK)
                .client(100, ACK, request(1))
                .broker(-1, ACK, response(1))
                .client(128, FIN | ACK)
                .broker(9, FIN | ACK)
                .file());

        assertEquals(1, exchanges.size());
        assertResponded(1, exchanges.get(0));
        assertEquals("10.0.0.1:50000", exchanges.get(0).client());
        assertEquals(
                Instant.ofEpochSecond(1_700_000_000, 3_000_000),
                exchanges.get(0).time());
        assertEquals(Optional.of(Duration.ofMillis(1)), exchanges.get(0).latency());
    }

    @Test
    void duplicatedReorderedAndSplitSegmentsAreReassembled() throws IOException {
        byte[] both = ByteBuffer.allocate(56).put(request(1)).put(request(2)).array();
        List<Exchange> exchanges = read(new Packets(Link.ETHERNET)
                .client(99, SYN)
                .client(100, ACK, Arrays.copyOf(both, 4))
                .client(130, ACK, Arrays.copyOfRange(both, 30, 56))
                .client(104, ACK, Arrays.copyOfRange(both, 4, 30))
                .client(100, ACK, Arrays.copyOf(both, 20))
                .broker(500, ACK, response(1))
                .broker(510, ACK, response(2))
                .file());

        assertEquals(2, exchanges.size());
        assertResponded(1, exchanges.get(0));
        assertResponded(2, exchanges.get(1));
        assertEquals(0, losses.missingBytes());
    }

    @Test
    void aCaptureMayStartInMidConnection() throws IOException {
        List<Exchange> exchanges = read(new Packets(Link.RAW)
                .broker(500, ACK, response(1))
                .client(100, ACK, hex("0102030405060708090a0b0c0d0e0f10"))
                .client(116, ACK, request(2))
                .broker(510, ACK, response(2))
                .file());

        assertEquals(1, exchanges.size());
        assertResponded(2, exchanges.get(0));
    }

    @Test
    void aLostPacketCostsItsExchangeAlone() throws IOException {
        List<Exchange> exchanges = read(new Packets(Link.RAW)
                .client(99, SYN)
                .broker(499, SYN | ACK)
                .client(100, ACK, request(1))
                .client(128, ACK, request(2))
                .client(156, ACK, request(3))
                .broker(500, ACK, response(1))
                .broker(520, ACK, response(3))
                .client(184, ACK, request(4))
                .broker(530, ACK, response(4))
                .file());

        assertEquals(4, exchanges.size());
        assertResponded(1, exchanges.get(0));
        assertEquals(2, exchanges.get(1).id().correlationId());
        assertEquals(Optional.empty(), exchanges.get(1).answer());
        assertResponded(3, exchanges.get(2));
        assertResponded(4, exchanges.get(3));
        assertEquals(10, losses.missingBytes());
    }

    @Test
    void aTruncatedPacketCostsItsExchangeAlone() throws IOException {
        List<Exchange> exchanges = read(new Packets(Link.RAW)
                .client(99, SYN)
                .broker(499, SYN | ACK)
                .client(100, ACK, request(1))
                .cutBroker(500, 45, response(1))
                .client(128, ACK, request(2))
                .broker(510, ACK, response(2))
                .file());

        assertEquals(2, exchanges.size());
        assertEquals(Optional.empty(), exchanges.get(0).answer());
        assertResponded(2, exchanges.get(1));
    }

    @Test
    void tlsAndOtherProtocolsHaveNoExchanges() throws IOException {
        assertEquals(
                List.of(),
                read(new Packets(Link.RAW)
                        .client(99, SYN)
                        .client(100, ACK, hex("16030100010100"))
                        .client(107, ACK, hex("17030300010100"))
                        .file()));
        assertEquals(1, losses.encryptedConnections());
        assertEquals(
                List.of(),
                read(new Packets(Link.RAW)
                        .client(99, SYN)
                        .client(100, ACK, hex("474554202f20485454502f312e310d0a0d0a"))
                        .file()));
        assertEquals(0, losses.encryptedConnections());
    }

    @Test
    void aTruncatedFileIsReadUpToItsLastCompletePacket() throws IOException {
        byte[] file = new Packets(Link.RAW)
                .client(99, SYN)
                .client(100, ACK, request(1))
                .broker(500, ACK, response(1))
                .file();

        for (int length = 24; length < file.length; length++) {
            assertTrue(read(Arrays.copyOf(file, length)).stream()
                    .allMatch(each -> each.answer().isEmpty()));
        }
        assertThrows(MalformedMessageException.class, () -> read(request(1)));
    }

    /** A section with a comment, an interface that counts nanoseconds, and a packet (draft-ietf-opsawg-pcapng). */
    @Test
    void pcapngIsRead() throws IOException {
        byte[] packets = new Packets(Link.RAW).client(100, ACK, request(1)).file();
        byte[] packet = Arrays.copyOfRange(packets, 24 + 16, packets.length);
        int padded = (packet.length + 3) & ~3;
        ByteBuffer file = ByteBuffer.allocate(36 + 28 + 32 + padded);
        file.putInt(0x0a0d0d0a)
                .putInt(36)
                .putInt(0x1a2b3c4d)
                .putShort((short) 1)
                .putShort((short) 0)
                .putLong(-1);
        file.putShort((short) 1)
                .putShort((short) 2)
                .put(new byte[] {'h', 'i', 0, 0})
                .putInt(36);
        file.putInt(1).putInt(28).putShort((short) 101).putShort((short) 0).putInt(0);
        file.putShort((short) 9)
                .putShort((short) 1)
                .put(new byte[] {9, 0, 0, 0})
                .putInt(28);
        long time = 1_700_000_000_123_456_789L;
        file.putInt(6)
                .putInt(32 + padded)
                .putInt(0)
                .putLong(time)
                .putInt(packet.length)
                .putInt(packet.length);
        file.put(packet).position(36 + 28 + 28 + padded);
        file.putInt(32 + padded);

        List<Exchange> exchanges = read(file.array());

        assertEquals(1, exchanges.size());
        assertEquals(
                Instant.ofEpochSecond(1_700_000_000, 123_456_789),
                exchanges.get(0).time());
    }

    @Test
    void bytesShorterThanAnIpHeaderAreNotAPacket() {
        for (int length = 0; length < 20; length++) {
            byte[] beginning = Arrays.copyOf(new byte[] {0x45}, length);

            assertFalse(LoosePackets.isPacket(beginning), length + " bytes");
        }
    }
}

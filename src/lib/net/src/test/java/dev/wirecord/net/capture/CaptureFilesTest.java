package dev.wirecord.net.capture;

import static dev.wirecord.net.capture.Listing.responded;
import static dev.wirecord.net.capture.TestFrames.concat;
import static dev.wirecord.net.capture.TestFrames.hex;
import static dev.wirecord.net.capture.TestFrames.int16;
import static dev.wirecord.net.capture.TestFrames.int32;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.net.capture.CaptureEvent.Kind;
import dev.wirecord.net.capture.TcpScript.Sent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** File formats, links and tunnels, laid out by hand from their specifications. */
class CaptureFilesTest {

    private static final String MACS = "020000000001 020000000002";
    private static final List<Sent> PACKETS = new TcpScript().connect(0).heartbeats(1, 4).packets;

    private static byte[] udp(int port, String header, byte[] payload) {
        byte[] content = concat(hex(header), payload);
        return TcpScript.ipv4(17, 8, 9, concat(int16(5), int16(port), int16(8 + content.length), int16(0), content));
    }

    private static byte[] ipv6(int protocol, int from, int to, byte[] payload) {
        String prefix = "20010db8 00000000 00000000";
        return concat(
                hex("60000000"),
                int16(payload.length),
                int16(protocol << 8 | 64),
                hex(prefix),
                int32(from),
                hex(prefix),
                int32(to),
                payload);
    }

    private static byte[] asIpv6(byte[] ip) {
        return ipv6(6, ip[15], ip[19], Arrays.copyOfRange(ip, 20, ip.length));
    }

    private static Arguments link(String name, int type, UnaryOperator<byte[]> wrap) {
        return Arguments.of(name, type, wrap);
    }

    static Stream<Arguments> links() {
        return Stream.of(
                link("VXLAN, RFC 7348", 101, ip -> udp(4789, "08000000 00000100" + MACS + "0800", ip)),
                link("VXLAN on Linux", 101, ip -> udp(8472, "08000000 00000100" + MACS + "8100 0064 0800", ip)),
                link("GENEVE, RFC 8926", 101, ip -> udp(6081, "0100 6558 00000100 01020300" + MACS + "0800", ip)),
                link("IP-in-IP, RFC 2003", 101, ip -> TcpScript.ipv4(4, 8, 9, ip)),
                link("IPv6 in IPv4", 101, ip -> TcpScript.ipv4(41, 8, 9, asIpv6(ip))),
                link("IPv4 in IPv6", 101, ip -> ipv6(4, 8, 9, ip)),
                link(
                        "GRE with a key, RFC 2890",
                        101,
                        ip -> TcpScript.ipv4(47, 8, 9, concat(hex("2000 0800 00000007"), ip))),
                link("PPP", 9, ip -> concat(hex("ff03 0021"), ip)),
                link("802.1ad", 1, ip -> concat(hex(MACS + "88a8 0001 8100 0002 0800"), ip)),
                link("IPv6", 229, CaptureFilesTest::asIpv6),
                link(
                        "segmentation offload",
                        101,
                        ip -> ByteBuffer.wrap(ip).putShort(2, (short) 0).array()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("links")
    void linksAndTunnelsAreRead(String name, int type, UnaryOperator<byte[]> wrap) {
        Listing listing = Listing.of(TcpScript.pcap(PACKETS, type, wrap));

        assertEquals(responded(1, 4), listing.lines());
        assertEquals(List.of(), listing.warnings());
        assertEquals(
                name.startsWith("IPv6") ? "[2001:db8:0:0:0:0:0:2]:9092" : "192.0.2.2:9092",
                listing.events().get(0).broker());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("links")
    void corruptBytesCauseNoOtherException(String name, int type, UnaryOperator<byte[]> wrap) {
        Random random = new Random(name.hashCode());
        int read = 0;
        for (int round = 0; round < 500; round++) {
            byte[] file = round % 2 == 0 ? TcpScript.pcap(PACKETS, type, wrap) : pcapng(PACKETS);
            for (int i = 0; i < 4; i++) {
                file[random.nextInt(file.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : random.nextInt(32));
            }
            try {
                read += Listing.of(file).exchanges().size();
            } catch (MalformedMessageException e) {
                assertTrue(e.offset() >= 0 && e.offset() < file.length, e::toString);
            }
        }
        assertTrue(read > 0);
    }

    private static List<String> warnings(int linkType, UnaryOperator<byte[]> wrap) {
        return Listing.of(TcpScript.pcap(PACKETS, linkType, wrap)).warnings();
    }

    @Test
    void skippedPacketsAreCounted() {
        assertEquals(
                List.of("Link type 239 (NFLOG) is not supported: 11 packets were skipped."), warnings(239, ip -> ip));
        assertEquals(List.of("Link type 147 is not supported: 11 packets were skipped."), warnings(147, ip -> ip));
        assertEquals(
                List.of("11 IP fragments were skipped: fragments are not reassembled."),
                warnings(101, ip -> ByteBuffer.wrap(ip).put(6, (byte) 0x20).array()));
        assertEquals(List.of("11 packets that are not TCP were skipped."), warnings(101, ip -> udp(53, "", ip)));
        assertEquals(
                List.of("11 packets with a truncated or invalid IP or TCP header could not be read."),
                warnings(101, ip -> Arrays.copyOf(ip, 30)));
    }

    private static byte[] block(int type, byte[]... parts) {
        byte[] body = concat(parts);
        int length = 12 + ((body.length + 3) & ~3);
        return concat(int32(type), int32(length), Arrays.copyOf(body, length - 12), int32(length));
    }

    private static byte[] pcapng(List<Sent> packets) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(block(0x0a0d0d0a, hex("1a2b3c4d 0001 0000 ffffffffffffffff")));
        file.writeBytes(block(1, hex("0065 0000 00000000")));
        for (Sent packet : packets) {
            long micros = TcpScript.START.plusMillis(packet.millis()).toEpochMilli() * 1000;
            byte[] ip = packet.ip().array();
            file.writeBytes(block(
                    6,
                    int32(0),
                    int32((int) (micros >> 32)),
                    int32((int) micros),
                    int32(ip.length),
                    int32(ip.length),
                    ip));
        }
        return file.toByteArray();
    }

    @Test
    void aTruncatedFileIsReportedWithItsOffset() {
        for (Function<List<Sent>, byte[]> format :
                List.<Function<List<Sent>, byte[]>>of(TcpScript::pcap, CaptureFilesTest::pcapng)) {
            byte[] file = format.apply(PACKETS);
            int lastRecord = format.apply(PACKETS.subList(0, PACKETS.size() - 1)).length;
            for (int length = lastRecord + 1; length < file.length; length++) {
                Listing listing = Listing.of(Arrays.copyOf(file, length));

                assertEquals("4 END_OF_CAPTURE", listing.lines().get(3));
                assertEquals(
                        List.of("The capture is truncated: reading stopped at byte " + lastRecord + "."),
                        listing.warnings());
            }
        }
    }

    @Test
    void aCorruptFileFailsAfterTheEventsBeforeTheCorruptRecord() throws IOException {
        byte[] file = TcpScript.pcap(PACKETS.subList(0, 5));
        int offset = TcpScript.pcap(PACKETS.subList(0, 4)).length;
        ByteBuffer.wrap(file).putInt(offset + 8, -1);
        try (CaptureReader reader = new CaptureReader(new ByteArrayInputStream(file), Listing.REGISTRY)) {
            assertEquals(Kind.END_OF_CAPTURE, reader.nextEvent().orElseThrow().kind());

            MalformedMessageException failure = assertThrows(MalformedMessageException.class, reader::nextEvent);

            assertEquals("captured packet length must be between 0 and 16777216, but was 4294967295", failure.reason());
            assertEquals(offset, failure.offset());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "8 | 0 | 0 | the pcapng section header has no byte-order magic",
                "52 | 12 | 48 | block length must be between 32 and 16777216, but was 12",
                "44 | 24 | 28 | trailing block length must be 20, but was 24",
                "56 | 1 | 48 | interface id must be less than 1, but was 1",
                "60 | -1 | 48 | packet timestamp is out of range",
                "68 | 41 | 48 | captured packet length must be between 0 and 40, but was 41"
            })
    void aMalformedPcapngBlockIsAnError(int index, int value, int offset, String reason) {
        byte[] file = ByteBuffer.wrap(pcapng(PACKETS)).putInt(index, value).array();

        MalformedMessageException failure = assertThrows(MalformedMessageException.class, () -> Listing.of(file));

        assertEquals(reason, failure.reason());
        assertEquals(offset, failure.offset());
    }

    /** The files split exchanges between request and response. */
    private static List<byte[]> rotated() {
        return List.of(
                TcpScript.pcap(PACKETS.subList(0, 4)),
                TcpScript.pcap(PACKETS.subList(4, 6)),
                pcapng(PACKETS.subList(6, 8)),
                TcpScript.pcap(PACKETS.subList(8, 11)));
    }

    @Test
    void concatenatedFilesAreOneCapture() {
        assertEquals(
                responded(1, 4),
                Listing.of(concat(rotated().toArray(byte[][]::new))).lines());
    }

    @Test
    void rotatedFilesAreReadInTheOrderOfTheirPackets(@TempDir Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (byte[] content : rotated()) {
            files.add(Files.write(
                    directory.resolve("ring" + files.size()), concat(content, new byte[files.size() == 1 ? 3 : 0])));
        }
        files.add(Files.write(directory.resolve("empty"), new byte[0]));
        Collections.rotate(files, 3);

        Listing listing = Listing.of(CaptureReader.open(files, Listing.REGISTRY));

        assertEquals(responded(1, 4), listing.lines());
        assertEquals(
                List.of(directory.resolve("ring1") + " is truncated: reading stopped at byte "
                        + rotated().get(1).length + "."),
                listing.warnings());
    }

    @Test
    void aFileThatIsNotACaptureIsNamed(@TempDir Path directory) throws IOException {
        List<Path> files = List.of(Files.writeString(directory.resolve("notes"), "some text"));

        MalformedMessageException failure = assertThrows(
                MalformedMessageException.class, () -> Listing.of(CaptureReader.open(files, Listing.REGISTRY)));

        assertEquals(files.get(0) + ": not a pcap or pcapng file", failure.reason());
    }
}

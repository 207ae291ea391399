package dev.wirecord.explorer.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketPiecesTest {

    /** A heartbeat in two packets and its answer, from 10.0.0.1 to 10.0.0.2 and back, as tcpdump -nx shows them without Ethernet. */
    private static final String[] PACKETS = {
        "4500003200004000400626c40a0000010a000002c350238400000080000001fe5018ffff0000000000000017000c00040000",
        "4500003900004000400626bd0a0000010a000002c35023840000008a000001fe5018ffff00000000000200026d6500026700000003026d0000",
        "4500003800004000400626be0a0000020a0000012384c350000001fe0000009b5018ffff000000000000000c000000020000000000001900"
    };

    private static final List<String> SAID = List.of(
            "ONE 00000017000c00040000",
            "ONE 000200026d6500026700000003026d0000",
            "OTHER 0000000c000000020000000000001900");

    private static GivenBytes without(String header, String... packets) {
        List<Piece> pieces = Stream.of(packets)
                .map(packet -> Piece.of(HexFormat.of().parseHex(header + packet)))
                .toList();
        return PacketPieces.without(new GivenBytes("hex", pieces, List.of()));
    }

    private static List<String> said(GivenBytes given) {
        return given.pieces().stream()
                .map(piece -> piece.speaker() + " " + HexFormat.of().formatHex(piece.bytes()))
                .toList();
    }

    /** The headers are those of tcpdump.org/linktypes.html. */
    @ParameterizedTest
    @CsvSource({
        "raw, ''",
        "Ethernet, 0200000000020200000000010800",
        "Ethernet with a VLAN, 0200000000020200000000018100002a0800",
        "Linux, 00000001000602000000000100000800",
        "Linux 2, 0800000000000002000100060200000000010000",
        "loopback, 02000000"
    })
    void headersOfAllLinks(String name, String header) {
        assertEquals(SAID, said(without(header, PACKETS)), name);
    }

    @Test
    void packetsThatCameTwiceAndTooEarly() {
        assertEquals(SAID, said(without("", PACKETS[0], PACKETS[0], PACKETS[1], PACKETS[2])));
        assertEquals("3 packets in hex", without("", PACKETS).form());
    }

    /** As Wireshark copies them, one after the other, and as xxd -p breaks the lines of one. */
    @Test
    void packetsOnLinesOfHex() {
        String lines = String.join("\n", PACKETS);
        String broken = PACKETS[1].replaceAll("(.{60})", "$1\n");

        assertEquals(SAID, said(PacketPieces.without(BytesText.read(lines))));
        assertEquals(SAID.subList(1, 2), said(PacketPieces.without(BytesText.read(broken))));
    }

    @Test
    void version6() {
        String ip = "6000000000180640" + "0".repeat(31) + "1" + "0".repeat(31) + "2";
        String tcp = "c350238400000080000001fe5018ffff00000000";

        assertEquals(List.of("ONE 00000000"), said(without("", ip + tcp + "00000000")));
    }

    @Test
    void aMessageIsNoPacket() {
        GivenBytes frame = GivenBytes.raw(HexFormat.of()
                .parseHex("0000002400120000450000320000400040064006450000320000400040064006450000320000400040"));

        assertSame(frame, PacketPieces.without(frame));
    }

    /** Metadata and Produce requests of kcat 1.7.1: "ka" in its name, and a 6, are where IPv6 and TCP would be in a packet. */
    @Test
    void messagesWithLettersLikePackets() {
        GivenBytes frames = GivenBytes.raw(HexFormat.of()
                .parseHex(
                        "0000001e0003000400000002000772646b61666b610000000100066f726465727301000000bd000000070000000200077264"
                                + "6b61666b61ffffffff000075300000000100066f726465727300000001000000010000008c00000000000000000000008000"
                                + "00000002bf7abf8b000000000002000001a2a521eab8000001a2a521eab8ffffffffffffffffffffffffffff000000032c00"
                                + "000002610a68656c6c6f020a7472616365066162633c00000202621a7b226575726f73223a2033307d020a74726163650661"
                                + "62633000000402630e6772c3bcc39f65020a747261636506616263"));

        assertSame(frames, PacketPieces.without(frames));
    }
}

package dev.wirecord.explorer.input.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A stream as tshark follows it. */
class StreamFormTest {

    /** The packets of a stream, and who sent them. */
    private static final List<String> PACKETS = List.of(
            "ONE 00000018000c0000000000010004746573740001670000000100016d",
            "OTHER 0000000600000001001b",
            "ONE 00000017000c00040000",
            "ONE 000200026d6500026700000003026d0000",
            "OTHER 0000000c000000020000000000001900");

    private static List<String> packets(String text) {
        return BytesText.read(text).pieces().stream()
                .map(piece -> piece.speaker() + " " + HexFormat.of().formatHex(piece.bytes()))
                .toList();
    }

    /** {@code tshark -q -z follow,tcp,raw,0} */
    @Test
    void raw() {
        assertEquals(PACKETS, packets("""

            ===================================================================
            Follow: tcp,raw
            Filter: tcp.stream eq 0
            Node 0: 10.0.0.1:50000
            Node 1: 10.0.0.2:9092
            00000018000c0000000000010004746573740001670000000100016d
            \t0000000600000001001b
            00000017000c00040000
            000200026d6500026700000003026d0000
            \t0000000c000000020000000000001900
            ===================================================================
            """));
    }

    /** {@code tshark -q -z follow,tcp,yaml,0} */
    @Test
    void yaml() {
        assertEquals(PACKETS, packets("""
            peers:
              - peer: 0
                host: 10.0.0.1
                port: 50000
              - peer: 1
                host: 10.0.0.2
                port: 9092
            packets:
              - packet: 1
                peer: 0
                timestamp: 1700000000.000000000
                data: !!binary |
                  AAAAGAAMAAAAAAABAAR0ZXN0AAFnAAAAAQABbQ==
              - packet: 2
                peer: 1
                timestamp: 1700000001.000999928
                data: !!binary |
                  AAAABgAAAAEAGw==
              - packet: 3
                peer: 0
                timestamp: 1700000002.002000093
                data: !!binary |
                  AAAAFwAMAAQAAA==
              - packet: 4
                peer: 0
                timestamp: 1700000003.003000021
                data: !!binary |
                  AAIAAm1lAAJnAAAAAwJtAAA=
              - packet: 5
                peer: 1
                timestamp: 1700000004.003999949
                data: !!binary |
                  AAAADAAAAAIAAAAAAAAZAA==
            """));
    }

    /** {@code tshark -q -z follow,tcp,hex,0}, whose offsets count for each side. */
    @Test
    void hexDump() {
        List<String> packets = packets("""
            ===================================================================
            Follow: tcp,hex
            Filter: tcp.stream eq 0
            Node 0: 10.0.0.1:50000
            Node 1: 10.0.0.2:9092
            00000000  00 00 00 18 00 0c 00 00  00 00 00 01 00 04 74 65  ........ ......te
            00000010  73 74 00 01 67 00 00 00  01 00 01 6d              st..g... ...m
            \t00000000  00 00 00 06 00 00 00 01  00 1b                    ........ ..
            0000001C  00 00 00 17 00 0c 00 04  00 00                    ........ ..
            00000026  00 02 00 02 6d 65 00 02  67 00 00 00 03 02 6d 00  ....me.. g.....m.
            00000036  00                                                .
            \t0000000A  00 00 00 0c 00 00 00 02  00 00 00 00 00 00 19 00  ........ ........
            ===================================================================
            """);

        // Its offsets do not tell the third packet from the fourth.
        assertEquals(
                List.of(
                        PACKETS.get(0),
                        PACKETS.get(1),
                        PACKETS.get(2) + PACKETS.get(3).substring("ONE ".length()),
                        PACKETS.get(4)),
                packets);
    }

    /** {@code tshark -q -z follow,tcp,ascii,0} */
    @Test
    void textIsRefused() {
        assertEquals(
                "Line 2, column 1: The text view of a stream omits bytes. Follow the stream as raw, hex or YAML.",
                assertThrows(InputException.class, () -> packets("""
                    ===================================================================
                    Follow: tcp,ascii
                    Filter: tcp.stream eq 0
                    Node 0: 10.0.0.1:50000
                    Node 1: 10.0.0.2:9092
                    28
                    ..............test..g......m
                    """)).getMessage());
    }
}

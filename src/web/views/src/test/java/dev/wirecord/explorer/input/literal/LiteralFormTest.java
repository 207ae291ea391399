package dev.wirecord.explorer.input.literal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.InputException;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralFormTest {

    /** An ApiVersions request of a client called "te\u00fft", so that it has a byte beyond ASCII. */
    private static final byte[] FRAME = HexFormat.of().parseHex("0000000e001200000000000700047465ff74");

    /** Each as the language or the program prints it, or as people write it there. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                // Python: print(frame), list(frame), bytes([..]), frame.hex(' '), binascii.hexlify(frame)
                "b'\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x00\\x00\\x00\\x07\\x00\\x04te\\xfft'",
                "[0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, 255, 116]",
                "frame = bytes([0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, 255, 116])  # ApiVersions",
                "b'0000000e001200000000000700047465ff74'",
                "bytes.fromhex('0000000e 0012 0000 00000007 0004'\n  '7465ff74')",
                "bytearray(b'\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x00\\x00\\x00\\x07\\x00\\x04te\\xfft')",
                // Node.js: console.log of a Buffer and of an Uint8Array, JSON.stringify
                "<Buffer 00 00 00 0e 00 12 00 00 00 00 00 07 00 04 74 65 ff 74>",
                """
                Uint8Array(18) [
                    0,   0,   0,  14,   0, 18,
                    0,   0,   0,   0,   0,  7,
                    0,   4, 116, 101, 255, 116
                ]\
                """,
                "{\"type\":\"Buffer\",\"data\":[0,0,0,14,0,18,0,0,0,0,0,7,0,4,116,101,255,116]}",
                "Buffer.from('0000000e001200000000000700047465ff74', 'hex')",
                "Buffer.from(\"AAAADgASAAAAAAAHAAR0Zf90\", \"base64\")",
                "const frame = Buffer.from([0x00, 0x00, 0x00, 0x0e, 0x00, 0x12, 0, 0, 0, 0, 0, 7, 0, 4, 0x74, 0x65,"
                        + " 0xff, 0x74]);",
                "\"\\u0000\\u0000\\u0000\\u000e\\u0000\\u0012\\u0000\\u0000\\u0000\\u0000\\u0000\\u0007\\u0000\\u0004te\\u00fft\"",
                // Go: %v, %#v, %x, % x, %q
                "[0 0 0 14 0 18 0 0 0 0 0 7 0 4 116 101 255 116]",
                "[]byte{0x0, 0x0, 0x0, 0xe, 0x0, 0x12, 0x0, 0x0, 0x0, 0x0, 0x0, 0x7, 0x0, 0x4, 0x74, 0x65, 0xff, 0x74}",
                "0000000e001200000000000700047465ff74",
                "00 00 00 0e 00 12 00 00 00 00 00 07 00 04 74 65 ff 74",
                "\"\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x00\\x00\\x00\\a\\x00\\x04te\\xfft\"",
                "[]byte{byte(0), 0, 0, byte(14), 0, byte(18), 0, 0, 0, 0, 0, 7, 0, 4, byte('t'), 'e', byte(0xff), 't'}",
                // C#
                "var frame = new byte[18] {0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, 255, 116};",
                // Java: Arrays.toString, and source code
                "[0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, -1, 116]",
                "byte[] frame = new byte[] {0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 't', 'e', (byte) 0xff, 't'};",
                "byte[] frame = HexFormat.of().parseHex(\"0000000e0012000000000007\" // the header\n"
                        + " + \"00047465ff74\");",
                "Base64.getDecoder().decode(\"AAAADgASAAAAAAAHAAR0Zf90\")",
                "12:04:31.250 DEBUG Received [0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, -1, 116]",
                // Rust: {:?} of a slice and of bytes::Bytes, and source code
                "b\"\\0\\0\\0\\x0e\\0\\x12\\0\\0\\0\\0\\0\\x07\\0\\x04te\\xfft\"",
                "let frame: [u8; 18] = [0u8, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, b't', b'e', 0xffu8, 0x74_u8];",
                "[00u8, 00u8, 00u8, 0eu8, 00, 12, 00, 00, 00, 00, 00, 07, 00, 04, 74, 65, ff, 74]",
                // C: xxd -i, with and without a file, Wireshark's C array, and strings
                """
                unsigned char frame_bin[] = {
                  0x00, 0x00, 0x00, 0x0e, 0x00, 0x12, 0x00, 0x00, 0x00, 0x00, 0x00, 0x07,
                  0x00, 0x04, 0x74, 0x65, 0xff, 0x74
                };
                unsigned int frame_bin_len = 18;
                """,
                "  0x00, 0x00, 0x00, 0x0e, 0x00, 0x12, 0x00, 0x00, 0x00, 0x00, 0x00, 0x07,\n"
                        + "  0x00, 0x04, 0x74, 0x65, 0xff, 0x74",
                "unsigned char bytes[] = {0x0, 0x0, 0x0, 0xe, 0x0, 0x12, 0x0, 0x0, 0x0, 0x0, 0x0, 0x7, 0x0, 0x4, 0x74,"
                        + " 0x65, 0xff, 0x74};",
                """
                static const uint8_t frame[18] = { /* size */ 0x00, 0x00, 0x00, 0x0e,
                    0x00, 0x12, 0x00, 0x00, // ApiVersions v0
                    0x00, 0x00, 0x00, 0x07, 0x00, 0x04, 0x74, 0x65, 0xff, 0x74 };
                """,
                "uint8_t frame[0x12] = {0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 't', 'e', 0xff, 't'};",
                "#define FRAME \"\\000\\000\\000\\016\\000\\022\\000\\000\" \\\n"
                        + "  \"\\000\\000\\000\\007\\000\\004te\\377t\"",
                // bash
                "$'\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x00\\x00\\x00\\x07\\x00\\x04te\\xfft'",
                // Rust: {:x?}
                "[0, 0, 0, e, 0, 12, 0, 0, 0, 0, 0, 7, 0, 4, 74, 65, ff, 74]",
                // gdb: x/18xb frame, p *frame@18 and p/x *frame@18 with repeats
                "0x555555558040 <frame.0>:\t0x00\t0x00\t0x00\t0x0e\t0x00\t0x12\t0x00\t0x00\n0x555555558048 <frame.0+8>:\t0x00\t0x00\t0x00\t0x07\t0x00\t0x04\t0x74\t0x65\n0x555555558050 <frame.0+16>:\t0xff\t0x74\n",
                "$4 = \"\\000\\000\\000\\016\\000\\022\", '\\000' <repeats 5 times>, \"\\a\\000\\004te\\377t\"",
                "$5 = {0x0, 0x0, 0x0, 0xe, 0x0, 0x12, 0x0 <repeats 5 times>, 0x7, 0x0, 0x4, 0x74, 0x65, 0xff, 0x74}",
                // The debuggers of IntelliJ IDEA and of Go
                "result = {byte[18]@1234} [0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 7, 0, 4, 116, 101, -1, 116]",
                "[]uint8 len: 18, cap: 512, [0,0,0,14,0,18,0,0,0,0,0,7,0,4,116,101,255,116]",
                // As chats and terminals change them: other quotes, broken lines, and the sign of a quotation
                "b\u2019\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x00\\x00\\x00\\x07\\x00\\x04te\\xfft\u2019",
                "b'\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\x0\n0\\x00\\x00\\x07\\x00\\x04te\\xfft'",
                "b'\\x00\\x00\\x00\\x0e\\x00\\x12\\x00\\x00\\\nx00\\x00\\x00\\x07\\x00\\x04te\\xfft'",
                "> 00000000: 0000 000e 0012 0000 0000 0007 0004 7465  ..............te\n> 00000010: ff74                                     .t\n",
                "> 0000000e 0012 0000 00000007 0004 7465ff74",
                // Behind words, as programs log them
                "[2026-12-23 16:02:11,250] WARN Invalid request: 0000000e001200000000000700047465ff74",
                "payload=00 00 00 0e 00 12 00 00 00 00 00 07 00 04 74 65 ff 74 (18 bytes)",
                "Received 18: 00-00-00-0E-00-12-00-00-00-00-00-07-00-04-74-65-FF-74",
                // base64, in lines, for addresses, and in one
                "AAAADgASAAAA\nAAAHAAR0Zf90\n",
                "AAAADgASAAAAAAAHAAR0Zf90",
                "data:application/octet-stream;base64,AAAADgASAAAAAAAHAAR0Zf90",
                // hex with comments
                "0000000e # the size\n0012 0000 00000007 // the header\n/* name */ 0004 7465ff74"
            })
    void literals(String text) {
        assertArrayEquals(FRAME, BytesText.read(text).bytes());
    }

    /** As Wireshark copies them. */
    @Test
    void escapedStringsOfWireshark() {
        byte[] heartbeat = HexFormat.of().parseHex("00000017000c00040000000000026d6500026700000003026d0000");

        assertArrayEquals(heartbeat, BytesText.read("""
            "\\x00\\x00\\x00\\x17\\x00\\x0c\\x00\\x04\\x00\\x00\\x00\\x00\\x00\\x02\\x6d\\x65" \\
            "\\x00\\x02\\x67\\x00\\x00\\x00\\x03\\x02\\x6d\\x00\\x00"
            """).bytes());
    }

    /** The two sides of a stream as Wireshark writes them for C. */
    @Test
    void sidesOfAStream() {
        List<Piece> pieces = BytesText.read("""
            char peer0_0[] = { /* Packet 4 */
            0x00, 0x00, 0x00, 0x0e,\s
            0x00, 0x12 };
            char peer1_0[] = { /* Packet 6 */
            0x00, 0x00, 0x00, 0x06 };
            """).pieces();

        assertEquals(
                List.of(Speaker.ONE, Speaker.OTHER),
                pieces.stream().map(Piece::speaker).toList());
        assertArrayEquals(new byte[] {0, 0, 0, 14, 0, 18}, pieces.get(0).bytes());
        assertArrayEquals(new byte[] {0, 0, 0, 6}, pieces.get(1).bytes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "[0, 0, 0, 14, 0, 18, 0, 0, 300]     | Line 1, column 28: \"300\" is not a valid byte.",
                "[10, 20, 30, 40, 50, 60, 70, 80]    | These numbers may be decimal or hex: prefix hex numbers with"
                        + " 0x.",
                "Uint8Array(20) [0, 0, 0, 14, 0, 18] | Line 1, column 35: The declared length is 20, but found 6"
                        + " bytes.",
                "[0, 0, 0, 14, ... 12 more items]    | Line 1, column 15: Bytes are omitted here, so the message is"
                        + " incomplete.",
                "<Buffer 00 00 00 0e ... 50 more bytes> | Line 1, column 21: Bytes are omitted here, so the message"
                        + " is incomplete.",
                "result = {byte[200]@1234} [0, 0, 0, 14, 0, 18, 0, 0, +192 more] | Line 1, column 55: Bytes are"
                        + " omitted here, so the message is incomplete.",
                "0x7ffe0010:\t0x0e000000\t0x00001200 | Line 1, column 13: The byte order of this multi-byte value is"
                        + " unknown: dump single bytes, as in x/64xb.",
                "{0x0 <repeats 9000000 times>, 0x1 <repeats 9000000 times>} | Line 1, column 34: The total of all"
                        + " repetitions exceeds the limit of 16777216 bytes.",
                "0000000e 0012 ... 7465ff74 | Line 1, column 15: Bytes are omitted here, so the message is incomplete.",
                "'\\x00\\x00 | Line 1, column 1: Unterminated string literal.",
                "\"\\u0000\\ufffd\" | Line 1, column 10: \"\\ufffd\" replaces bytes that were lost in a conversion"
                        + " to text: copy them as hex.",
                "b'\\x00\\01' | Line 1, column 7: \"\\0\" followed by a digit is one byte in C and two in Rust:"
                        + " write \\x00."
            })
    void whatCannotBeToldIsRefused(String text, String reason) {
        assertEquals(
                reason,
                assertThrows(InputException.class, () -> BytesText.read(text)).getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '~',
            value = {
                "[]byte{0, byte(code), 27}                ! code",
                "new byte[] {0, (byte) API_KEY, 27}       ! API_KEY",
                "new byte[] {0, Errors.NONE.code(), 27}   ! Errors",
                "{0x00, (VERSION), 0x1b}                  ! VERSION",
                "{0x00, high(300), 0x1b}                  ! high",
                "[0u8, key as u8, 27]                     ! key",
                "bytes([0, 0, *rest, 27])                 ! *",
                "[0 0 length 14]                          ! length",
                "[0, 1 + 2, 27]                           ! +",
                "{0x00, 0x80 | 0x01}                      ! |",
                "{0, 1 << 3}                              ! <<",
                "b'\\x00\\x00' + body + b'\\x01'    ! body",
                "b'\\x00\\x00' + body                 ! body",
                "header + b'\\x00\\x00'               ! header"
            })
    void aNameOrAnOperatorIsNotSkipped(String text, String token) {
        assertEquals(
                "Line 1, column " + (text.indexOf(token) + 1) + ": \"" + token
                        + "\" cannot be evaluated. Replace the expression with its value.",
                assertThrows(InputException.class, () -> BytesText.read(text)).getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[0, 255 as u8, 27]",
                "byteArrayOf(0, 0xff.toByte(), 27)",
                "{0, (unsigned char) 255, uint8_t(27)}",
                "[]byte{0, byte(255), 27} // a + b",
                "frame += b'\\x00' + bytes([255, 27])"
            })
    void castsAndConcatenatedLiteralsAreRead(String text) {
        assertArrayEquals(new byte[] {0, -1, 27}, BytesText.read(text).bytes());
    }
}

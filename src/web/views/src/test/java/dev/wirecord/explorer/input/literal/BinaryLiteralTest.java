package dev.wirecord.explorer.input.literal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.explorer.input.BytesText;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.InputException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BinaryLiteralTest {

    private static final String HEARTBEAT = "00000017000c00040000000000026d6500026700000003026d0000";

    /** The output of Erlang/OTP 25 and Elixir 1.14, and source code for the same bytes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<<0,0,0,23,0,12,0,4,0,0,0,0,0,2,109,101,0,2,103,0,0,0,3,2,109,0,0>>",
                "2> <<0,0,0,23,0,12,0,4,0,0,0,0,0,2,109,101,0,2,103,0,0,0,3,2,\n  109,0,0>>\n3> ",
                "{ok,<<0,0,0,23,0,12,0,4,0,0,0,0,0,2,109,101,0,2,103,0,0,\n      0,3,2,109,0,0>>}",
                "{tcp,#Port<0.5>,<<0,0,0,23,0,12,0,4,0,0,0,0,0,2,109,101,0,2,103,0,0,0,3,2,109,0,0>>}",
                "{tcp,<0.81.0>,\n     <<0,0,0,23,0,12,0,4,0,0,0,0,0,2,109,101,0,2,103,0,0,0,3,\n       2,109,0,0>>}",
                "iex(1)> frame\n<<0, 0, 0, 23, 0, 12, 0, 4, 0, 0, 0, 0, 0, 2, 109, 101, 0, 2, 103, 0, 0, 0, 3,\n  2, 109, 0, 0>>",
                "<<0x0, 0x0, 0x0, 0x17, 0x0, 0xC, 0x0, 0x4, 0x0, 0x0, 0x0, 0x0, 0x0, 0x2, 0x6D,\n"
                        + "  0x65, 0x0, 0x2, 0x67, 0x0, 0x0, 0x0, 0x3, 0x2, 0x6D, 0x0, 0x0>>",
                "<<0,0,0,23,0,12,0,4,0,0,0,0,0,2,\"me\",0,2,\"g\",0,0,0,3,2,\"m\",0,0>>",
                "Frame = <<23:32, 16#0c:16, 4:16/big, 0:32, % 1st header\n 2:16, \"me\", 0, 2, \"g\", 3:32/signed, 2, \"m\", 0:16>>.",
                "<<23::32, 12::16, 4::size(16), 0::signed-32, 2::16, \"me\">> <> <<0, 2, \"g\", 3::32, 2, \"m\", 0, 0>>",
                "[<<0,0,0,23>>,[<<0,12,0,4,0,0,0,0,0,2>>,<<\"me\">>],<<0,2,103,0,0,0,3,2,109,0,0>>]"
            })
    void readsBinaries(String text) {
        GivenBytes given = BytesText.read(text);

        assertEquals(HEARTBEAT, HexFormat.of().formatHex(given.bytes()));
        assertEquals("an Erlang or Elixir binary", given.form());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"<<10,20>> | 0a14", "<<-1:16>> | ffff", "<<\"hi\\n\">> | 68690a", "<<\"a>>b\",1>> | 613e3e6201"})
    void readsSegments(String text, String hex) {
        assertEquals(hex, HexFormat.of().formatHex(BytesText.read(text).bytes()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"<<0,0,0,23,0,...>>", "<<0, 0, 0, 3, ...>>", "<<\"hello\"...>>", "{tcp,<0.81.0>,<<0,0,...>>}"})
    void rejectsOutputThatTheShellTruncated(String text) {
        assertEquals(
                "Line 1, column " + (text.indexOf("...") + 1)
                        + ": Bytes are omitted here, so the message is incomplete."
                        + " Print all of them with rp(Binary) in Erlang, or IO.inspect(binary, limit: :infinity) in Elixir.",
                error(text));
    }

    @Test
    void rejectsSegmentsWithoutKnownBytes() {
        String variable = "\" cannot be evaluated. Replace the expression with its value.";
        assertEquals("Line 1, column 5: \"Body" + variable, error("<<0,Body/binary>>"));
        assertEquals("Line 1, column 8: \"little" + variable, error("<<1:32/little>>"));
        assertEquals(
                "Line 1, column 7: A segment's size must be a multiple of 8 up to 64, but was 3.", error("<<1,2:3>>"));
        assertEquals("Line 1, column 3: \"256\" does not fit in 8 bits.", error("<<256:8>>"));
        assertEquals("Line 1, column 5: \"256\" is not a valid byte.", error("<<0,256>>"));
        assertEquals(
                "Line 1, column 4: \"\u00e9\" may be one byte or several: use \\x escapes.", error("<<\"\u00e9\">>"));
        assertEquals("Line 1, column 1: \"<<\" is not closed: the input is truncated.", error("<<0, \">>\""));
        assertEquals("Line 1, column 7: \"<<" + variable, error("{0, 1 << 3, 8 >> 1}"));
    }

    private static String error(String text) {
        return assertThrows(InputException.class, () -> BytesText.read(text)).getMessage();
    }
}

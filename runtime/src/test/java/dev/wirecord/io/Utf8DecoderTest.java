package dev.wirecord.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.wirecord.error.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What the JDK's decoder takes, and nothing else. */
class Utf8DecoderTest {

    /** The first and the last byte of every row in Unicode's table of well-formed sequences, and their neighbours. */
    private static final byte[] CORNERS =
            HexFormat.of().parseHex("00417f80818f909fa0bebfc0c1c2c3dfe0e1ecedeeeff0f1f3f4f5f7f8fbfcfdfeff");

    private final CharsetDecoder jdk = StandardCharsets.UTF_8.newDecoder();
    private final CharBuffer chars = CharBuffer.allocate(8);

    @Test
    void upToFourBytes() {
        byte[] bytes = new byte[4];
        for (byte first : CORNERS) {
            bytes[0] = first;
            assertSameAsJdk(bytes, 1);
            for (byte second : CORNERS) {
                bytes[1] = second;
                assertSameAsJdk(bytes, 2);
                for (byte third : CORNERS) {
                    bytes[2] = third;
                    assertSameAsJdk(bytes, 3);
                    for (byte fourth : CORNERS) {
                        bytes[3] = fourth;
                        assertSameAsJdk(bytes, 4);
                    }
                }
            }
        }
    }

    @Test
    void everyCharacter() {
        for (int point = 0; point <= Character.MAX_CODE_POINT; point++) {
            if (point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE) {
                String character = Character.toString(point);
                byte[] bytes = character.getBytes(StandardCharsets.UTF_8);
                assertEquals(character, read(bytes, 0, bytes.length));
            }
        }
    }

    @Test
    void aPartOfAnArray() {
        String string = "ʻOkina, \uD83E\uDD80 and 蟹 ".repeat(100);
        byte[] utf8 = string.getBytes(StandardCharsets.UTF_8);
        byte[] bytes = new byte[utf8.length + 2];
        System.arraycopy(utf8, 0, bytes, 1, utf8.length);

        assertEquals(string, read(bytes, 1, utf8.length));
    }

    @Test
    void longTextKeepsARealReplacementCharacter() {
        String string = "a".repeat(200) + "\ufffd";
        assertEquals(string, read(string.getBytes(StandardCharsets.UTF_8), 0, 203));
    }

    @Test
    void longTextIsValidated() {
        // A lone continuation, an overlong form, a surrogate, a code point above U+10FFFF and a truncated character.
        for (String malformed : new String[] {"80", "c080", "eda080", "f4908080", "e282"}) {
            for (int length = 120; length <= 135; length++) {
                byte[] bytes = HexFormat.of().parseHex("61".repeat(length) + malformed);
                assertNull(read(bytes, 0, bytes.length), malformed + " after " + length);
            }
        }
    }

    /** The bytes behind the string would make its last character whole. */
    @Test
    void aStringThatEndsBeforeTheArray() {
        assertNull(read("é".getBytes(StandardCharsets.UTF_8), 0, 1));
        assertNull(read("蟹".getBytes(StandardCharsets.UTF_8), 0, 2));
        assertNull(read("\uD83E\uDD80".getBytes(StandardCharsets.UTF_8), 0, 3));
    }

    /** One byte at each place, in strings of all lengths that are looked at in another way, with others around them. */
    @Test
    void oneByteThatIsNotAscii() {
        for (int length = 1; length <= 50; length++) {
            for (int before = 0; before <= 9; before++) {
                byte[] bytes = new byte[before + length + 9];
                Arrays.fill(bytes, (byte) 0xff);
                Arrays.fill(bytes, before, before + length, (byte) 'a');
                assertEquals("a".repeat(length), read(bytes, before, length));

                for (int i = 0; i < length; i++) {
                    bytes[before + i] = (byte) 0x80;
                    assertNull(read(bytes, before, length), i + " of " + length + " behind " + before);
                    bytes[before + i] = 'a';
                }
            }
        }
    }

    /** Covers the fast path of each reader, with strings at the start, in the middle and at the end of an array. */
    @Test
    void readersFindANonAsciiByteAtEveryPosition() {
        for (int length = 1; length <= 80; length++) {
            for (int before = 0; before <= 8; before++) {
                for (int after : new int[] {0, 8}) {
                    byte[] compact = {(byte) (length + 1)};
                    assertReadsAsJdk(before, new byte[] {0, (byte) length}, length, after, Input::readString);
                    assertReadsAsJdk(before, compact, length, after, Input::readCompactString);
                    assertReadsAsJdk(before, compact, length, after, Input::readCompactNullableString);
                }
            }
        }
    }

    private static void assertReadsAsJdk(
            int before, byte[] prefix, int length, int after, Function<Input, String> reader) {
        int start = before + prefix.length;
        byte[] bytes = new byte[start + length + after];
        Arrays.fill(bytes, (byte) 0xff);
        System.arraycopy(prefix, 0, bytes, before, prefix.length);
        // Position -1 leaves the string in ASCII.
        for (int position = -1; position < length; position++) {
            for (int i = 0; i < length; i++) {
                bytes[start + i] = (byte) (i == position ? 0x80 : '!' + i);
            }
            Input in = Input.of(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT);
            in.moveTo(before);

            assertSame(new String(bytes, start, length, StandardCharsets.UTF_8), reader.apply(in), bytes);
            assertEquals(start + length, in.offset());
        }
    }

    /** Kafka's clients take what is no UTF-8, too, and so does their profile. */
    @Test
    void malformedStringsInKafkasProfile() {
        byte[] bytes = HexFormat.of().parseHex("61ff62c3");

        Input in = Input.of(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT);

        assertEquals("a\ufffdb\ufffd", Utf8Decoder.read(in, bytes.length));
        assertEquals(4, in.offset());
    }

    /** The string, or null where it is refused. */
    private static String read(byte[] bytes, int offset, int length) {
        Input in = Input.of(bytes, ReadProfile.STRICT, ReadLimits.DEFAULT);
        in.moveTo(offset);
        try {
            return Utf8Decoder.read(in, length);
        } catch (MalformedMessageException e) {
            assertEquals(offset, in.offset());
            return null;
        }
    }

    /** Kafka's profile reads what is malformed as the JDK does; refusing it, with a stack trace each time, takes long. */
    private void assertSameAsJdk(byte[] bytes, int length) {
        Input in = Input.of(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT);
        assertSame(new String(bytes, 0, length, StandardCharsets.UTF_8), Utf8Decoder.read(in, length), bytes);

        boolean valid = !jdk.reset()
                .decode(ByteBuffer.wrap(bytes, 0, length), chars.clear(), true)
                .isError();
        if (valid || length < 4) {
            assertSame(valid ? chars.flip().toString() : null, read(bytes, 0, length), bytes);
        }
    }

    private static void assertSame(String expected, String actual, byte[] bytes) {
        if (!Objects.equals(expected, actual)) {
            assertEquals(expected, actual, HexFormat.of().formatHex(bytes));
        }
    }
}

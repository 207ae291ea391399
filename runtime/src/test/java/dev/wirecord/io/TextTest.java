package dev.wirecord.io;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.error.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the fast paths for strings with the JDK, on text that selects each of them. */
class TextTest {

    private static final String RARE = "\u0000\u007f\u0080\u00ff\u0100\u07ff\u0800\u2019\ud7ff\ue000\ufffd\uffff";
    private static final byte[] CORRUPTIONS = {
        0x20, -128, (byte) 0xbf, (byte) 0xc0, (byte) 0xc1, (byte) 0xc3, (byte) 0xe0, -1
    };

    enum Script {
        ASCII('a', 26, 1),
        WESTERN(0xa0, 0x60, 20),
        CYRILLIC(0x410, 0x40, 1),
        CHINESE(0x4e00, 0x1000, 1),
        EMOJI(0x1f600, 0x40, 2);

        private final int first;
        private final int count;
        private final int oneIn;

        Script(int first, int count, int oneIn) {
            this.first = first;
            this.count = count;
            this.oneIn = oneIn;
        }

        /** Returns text with spaces, which in half of the cases has one character of another kind. */
        String text(Random random) {
            int length = random.nextInt(new int[] {20, 200, 3000}[random.nextInt(3)]);
            StringBuilder text = new StringBuilder();
            while (text.length() < length) {
                boolean own = random.nextInt(7) != 0 && random.nextInt(oneIn) == 0;
                text.appendCodePoint(own ? first + random.nextInt(count) : ' ');
            }
            if (random.nextBoolean()) {
                // This may split a surrogate pair.
                text.insert(random.nextInt(text.length() + 1), RARE.charAt(random.nextInt(RARE.length())));
            }
            return text.toString();
        }
    }

    @ParameterizedTest
    @EnumSource(Script.class)
    void encodesAsTheJdkDoesWithAnyRoom(Script script) {
        Random random = new Random(script.name().hashCode());
        for (int i = 0; i < 600; i++) {
            String before = random.nextBoolean() ? "a" : "\u00e9";
            String text = script.text(random);
            byte[] utf8 = text.getBytes(UTF_8);
            ByteWriter expected = new ByteWriter();
            ByteWriter actual = new ByteWriter(utf8.length + 2 + random.nextInt(random.nextBoolean() ? 8 : 9000));
            boolean compact = random.nextBoolean();
            if (compact) {
                expected.writeCompactLength(utf8.length);
            } else {
                expected.writeInt16((short) utf8.length);
            }
            expected.writeRaw(utf8);

            // The previous string selects the path.
            if (actual.capacity() > 2) {
                actual.putCompactString(0, before);
            }
            actual.end(compact ? actual.putCompactString(0, text) : actual.putString(0, text));

            assertArrayEquals(expected.toByteArray(), actual.toByteArray(), text);
        }
    }

    @Test
    void encodesEveryCharInLongText() {
        ByteWriter out = new ByteWriter();
        for (int first = 0; first <= Character.MAX_VALUE; first += 2048) {
            StringBuilder text = new StringBuilder();
            for (int c = first; c < first + 2048; c++) {
                text.append((char) c).append(c % 5 == 0 ? "x" : "");
            }
            out.clear();
            out.writeString(text.toString());

            byte[] bytes = out.toByteArray();
            assertArrayEquals(text.toString().getBytes(UTF_8), Arrays.copyOfRange(bytes, 2, bytes.length));
        }
    }

    @ParameterizedTest
    @EnumSource(Script.class)
    void decodesAndRejectsAsTheJdkDoes(Script script) {
        Random random = new Random(script.name().hashCode());
        int rejected = 0;
        for (int i = 0; i < 1000; i++) {
            byte[] utf8 = script.text(random).getBytes(UTF_8);
            if (utf8.length > 0 && random.nextBoolean()) {
                int index = random.nextBoolean() ? utf8.length - 1 : random.nextInt(utf8.length);
                utf8[index] = CORRUPTIONS[random.nextInt(CORRUPTIONS.length)];
            }
            // The bytes after the string would complete a character that it cuts off.
            byte[] bytes = ByteBuffer.allocate(utf8.length + 10)
                    .putShort((short) utf8.length)
                    .put(utf8)
                    .putLong(0x80d080d080d080d0L)
                    .array();

            assertEquals(
                    new String(utf8, UTF_8),
                    ByteReader.of(bytes, ReadProfile.KAFKA, ReadLimits.DEFAULT).readString());
            if (isValid(utf8)) {
                assertEquals(new String(utf8, UTF_8), ByteReader.of(bytes).readString());
            } else {
                assertThrows(
                        MalformedMessageException.class,
                        () -> ByteReader.of(bytes).readString());
                rejected++;
            }
        }
        assertTrue(rejected > 200, rejected + " strings were rejected");
    }

    private static boolean isValid(byte[] utf8) {
        try {
            UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}

package dev.wirecord.io;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.ReferenceBytes.concat;
import static dev.wirecord.ReferenceBytes.int16;
import static dev.wirecord.ReferenceBytes.unsignedVarint;
import static dev.wirecord.io.BufferVariants.assertPuts;
import static dev.wirecord.io.BufferVariants.inputs;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.MalformedMessageException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares strings with the JDK's UTF-8 at the boundaries of 8-byte words, chunks and arrays. A fast path falls back at the
 * first character that it does not expect, which hides its bugs. Each string is therefore uniform, except in one place.
 */
class StringBoundariesTest {

    // The code points at which the encoded length changes, and unpaired surrogates.
    private static final List<String> SPECIAL_CHARS = List.of(
            "", "\u007f", "\u0080", "é", "\u07ff", "\u0800", "\ud800\udc00", "\ud800", "\udfff", "\udfff\udfff");

    // Valid sequences of each length, then truncated ones, then other malformed ones.
    private static final List<String> SPECIAL_BYTES =
            List.of(",00,c280,c3bf,c480,e0a080,f0908080,c3,e0a0,f09080,80,c1bf,c3c0,c3a9c3".split(",", -1));

    @ParameterizedTest(name = "[{index}]")
    @ValueSource(strings = {"\0", "a", "é", "東", "😀"})
    void encodesASpecialCharacterAtEachBoundary(String filler) {
        for (String special : SPECIAL_CHARS) {
            for (int before : new int[] {0, 1, 15, 16, 41, 42, 126, 127, 128, 1022, 1023, 1024}) {
                String start = filler.repeat(before / filler.length());
                assertEncodes(start + special);
                assertEncodes(start + special + filler.repeat(4));
            }
            assertEncodes(special + filler.repeat(TextEncoder.MIN_CHARS));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16_382, 16_383, 16_384, 32_767})
    void encodesALengthAtEachBoundaryOfItsPrefix(int bytes) {
        assertEncodes("a".repeat(bytes));
        assertEncodes("a".repeat(bytes - 2) + "é");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 32_770, 100_000})
    void rejectsOneByteOverTheLimitWithAnyCapacity(int capacity) {
        String text = "a".repeat(32_766) + "é";

        assertThrows(InvalidValueException.class, () -> new ByteWriter(capacity).putString(0, text));
    }

    private static void assertEncodes(String text) {
        byte[] utf8 = text.getBytes(UTF_8);
        assertPuts(concat(int16(utf8.length), utf8), (out, at) -> out.putString(at, text));
        assertPuts(concat(unsignedVarint(utf8.length + 1), utf8), (out, at) -> out.putCompactString(at, text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "aaaaaaaaé", "aaaaaaaaaaaaaaaaaaaaaaaé", "ж", "東"})
    void decodesOrRejectsSpecialBytesAtEachBoundary(String filler) {
        int fillerBytes = filler.getBytes(UTF_8).length;
        for (int minBytes : new int[] {0, 8, 64, TextDecoder.MIN_BYTES - 1}) {
            byte[] text =
                    filler.repeat((minBytes + fillerBytes - 1) / fillerBytes).getBytes(UTF_8);
            for (String special : SPECIAL_BYTES) {
                for (int letters = 0; letters <= Long.BYTES; letters++) {
                    byte[] padding = "a".repeat(letters).getBytes(UTF_8);
                    assertDecodes(concat(padding, hex(special), text));
                    assertDecodes(concat(text, hex(special), padding));
                    assertDecodes(concat(text, padding, hex(special)));
                }
            }
        }
    }

    private static void assertDecodes(byte[] utf8) {
        assertDecodes(utf8, concat(int16(utf8.length), utf8), Input::readString);
        assertDecodes(utf8, concat(unsignedVarint(utf8.length + 1), utf8), Input::readCompactNullableString);
    }

    private static void assertDecodes(byte[] utf8, byte[] bytes, Function<Input, String> read) {
        String text = new String(utf8, UTF_8);
        for (Input in : inputs(bytes, ReadProfile.KAFKA)) {
            assertEquals(text, read.apply(in));
            assertEquals(0, in.remaining());
        }
        Input strict = Input.of(bytes, ReadProfile.STRICT, ReadLimits.DEFAULT);
        boolean isValid = Arrays.equals(utf8, text.getBytes(UTF_8));
        if (isValid) {
            assertEquals(text, read.apply(strict));
        } else {
            assertThrows(MalformedMessageException.class, () -> read.apply(strict));
        }
    }

    @Test
    void rejectsAStringThatLacksItsLastByte() {
        for (int length = 1; length <= 70; length++) {
            byte[] text = "a".repeat(length - 1).getBytes(UTF_8);
            for (Input in : inputs(concat(unsignedVarint(length + 1), text), ReadProfile.KAFKA)) {
                assertThrows(MalformedMessageException.class, in.copy()::readCompactString);
                assertThrows(MalformedMessageException.class, in.copy()::readCompactNullableString);
            }
        }
    }
}

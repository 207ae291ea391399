package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.io.ReadLimits;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the version-prefixed format. Users have stored these bytes, so the expected values must never change. */
class VersionPrefixTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-258", flexible = "2+")
    record Stock(@KafkaField(versions = "1+") short shelf, int count, String item) {}

    @KafkaMessage(type = MessageType.DATA, versions = "3-4")
    record Samples(List<Byte> values) {}

    private static final Stock TEA = new Stock((short) 0, 7, "tea");

    private final MessageCodec<Stock> codec = CodecRegistry.load().codec(Stock.class);
    private final MessageCodec<Samples> samples = CodecRegistry.load().codec(Samples.class);

    @ParameterizedTest
    @CsvSource({
        "0, 0000 00000007 0003746561",
        "1, 0001 0000 00000007 0003746561",
        "2, 0002 0000 00000007 04746561 00",
        "258, 0102 0000 00000007 04746561 00"
    })
    void isABigEndianInt16AndTheBody(int version, String stored) {
        assertArrayEquals(hex(stored), codec.encodeWithVersion(TEA, version));
        assertEquals(TEA, codec.decodeWithVersion(hex(stored)));
    }

    @ParameterizedTest
    @CsvSource({"0002, 2", "0005, 5", "ffff, -1"})
    void anUnknownVersionNamesBothSides(String prefix, int version) {
        var error = assertThrows(
                UnsupportedVersionException.class, () -> samples.decodeWithVersion(hex(prefix + "00000000")));

        assertEquals(
                "Samples: unsupported version; the data has version " + version
                        + " and this reader supports versions 3-4",
                error.getMessage());
    }

    @Test
    void trailingBytesNameBothSides() {
        // A version 1 body that is also a version 0 body, with wrong values and two more bytes.
        ByteBuffer buffer = ByteBuffer.wrap(hex("0000 0009 00000000 0000"));

        var error = assertThrows(MalformedMessageException.class, () -> codec.decodeWithVersion(buffer));

        assertTrue(
                error.getMessage()
                        .startsWith(
                                "Stock v0, byte 8: trailing bytes after the last field; the data has version 0 and this reader supports versions 0-258"),
                error::getMessage);
        assertEquals(2, error.remaining());
        assertEquals(0, buffer.position());
    }

    @Test
    void readsExactlyTheRemainingBytesOfABuffer() {
        byte[] bytes = hex("ee 0000 00000007 0003746561 ee");
        for (ByteBuffer buffer : List.of(
                ByteBuffer.wrap(bytes),
                ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN),
                ByteBuffer.allocateDirect(bytes.length).put(bytes))) {
            for (int limit = 1; limit < 12; limit++) {
                buffer.limit(limit).position(1);
                assertThrows(MalformedMessageException.class, () -> codec.decodeWithVersion(buffer));
            }

            assertEquals(TEA, codec.decodeWithVersion(buffer.limit(12)));
            assertEquals(12, buffer.position());
        }
    }

    @Test
    void errorsNameTheField() {
        var read = assertThrows(MalformedMessageException.class, () -> codec.decodeWithVersion(hex("0001 0000 0000")));
        var write = assertThrows(
                UnsupportedVersionException.class, () -> codec.encodeWithVersion(new Stock((short) 1, 0, ""), 0));

        assertEquals(Optional.of("count"), read.fieldPath());
        assertEquals(4, read.offset());
        assertEquals(Optional.of("shelf"), write.fieldPath());
        assertThrows(UnsupportedVersionException.class, () -> codec.encodeWithVersion(TEA, 65_536));
    }

    @Test
    void onlyTheDataLimitsAList() {
        Samples many = new Samples(Collections.nCopies(ReadLimits.DEFAULT.maxArrayElements() + 1, (byte) 1));

        assertEquals(many, samples.decodeWithVersion(samples.encodeWithVersion(many, 3)));
        assertThrows(MalformedMessageException.class, () -> samples.decodeWithVersion(hex("0003 7fffffff 01")));
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}

package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.error.UnsupportedVersionException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Values of fixed size are encoded without a writer, with the same bytes and errors. */
class FixedSizeTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Key(
            boolean flag,
            byte tiny,
            short small,
            int medium,
            long large,
            double ratio,
            UUID id,
            Instant time,
            @KafkaField(nullable = "0+", absent = "-1") Integer count) {}

    @KafkaMessage(type = MessageType.DATA, versions = "0-1")
    record GrownKey(long id, @KafkaField(versions = "1+") int region) {}

    private static final MessageCodec<Key> KEYS = Codecs.codec(Key.class);
    private static final UUID ID = new UUID(6, -7);

    @Test
    void hasTheBytesOfItsFieldsInEveryVersion() {
        for (int version = 0; version <= 1; version++) {
            byte[] expected = ByteBuffer.allocate(54 + version)
                    .putShort((short) version)
                    .put((byte) 1)
                    .put((byte) -2)
                    .putShort((short) -3)
                    .putInt(-4)
                    .putLong(-5)
                    .putDouble(-0.0)
                    .putLong(6)
                    .putLong(-7)
                    .putLong(8)
                    .putInt(-1)
                    .array();
            Key key = key(ID, Instant.ofEpochMilli(8), null);

            assertArrayEquals(expected, KEYS.encodeWithVersion(key, version));
            assertArrayEquals(
                    Arrays.copyOfRange(expected, 2, expected.length),
                    KEYS.at(version).encode(key));
        }
    }

    @Test
    void failsAsTheGeneralPathDoes() {
        for (Key key : Arrays.asList(
                null,
                key(null, Instant.EPOCH, 1),
                key(ID, null, 1),
                key(ID, Instant.MAX, 1),
                key(ID, Instant.EPOCH, -1))) {
            assertEquals(
                    assertThrows(InvalidValueException.class, () -> KEYS.at(1).encode(key))
                            .getMessage(),
                    assertThrows(InvalidValueException.class, () -> KEYS.encodeWithVersion(key, 1))
                            .getMessage());
        }
    }

    @Test
    void aFieldOfALaterVersionIsNotWrittenOrLostInAnEarlierOne() {
        MessageCodec<GrownKey> codec = Codecs.codec(GrownKey.class);

        assertEquals("00000000000000000009", HexFormat.of().formatHex(codec.encodeWithVersion(new GrownKey(9, 0), 0)));
        assertThrows(UnsupportedVersionException.class, () -> codec.encodeWithVersion(new GrownKey(9, 1), 0));
    }

    private static Key key(UUID id, Instant time, Integer count) {
        return new Key(true, (byte) -2, (short) -3, -4, -5, -0.0, id, time, count);
    }
}

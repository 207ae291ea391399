package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.record.Records;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class DetachedTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record Parcel(
            long id, String name, ByteBuffer bytes, List<ByteBuffer> more, Records records, TaggedFields unknown) {}

    private static final int OFFSET = 3;
    private static final MessageCodec<Parcel> CODEC = Codecs.codec(Parcel.class);

    @Test
    void noComponentSharesTheArray() {
        byte[] encoded = CODEC.encodeWithVersion(parcel("box"), 0);
        byte[] fetched = surround(encoded);

        Parcel decoded = CODEC.decodeDetached(fetched, OFFSET, encoded.length);
        Arrays.fill(fetched, (byte) -1);

        assertArrayEquals(encoded, CODEC.encodeWithVersion(decoded, 0));
        assertTrue(decoded.bytes().isReadOnly());
    }

    @Test
    void aTruncatedValueFailsAsInItsOwnArray() {
        byte[] encoded = CODEC.encodeWithVersion(parcel("box"), 0);
        byte[] fetched = surround(encoded);
        for (int i = 0; i < encoded.length; i++) {
            int length = i;

            assertEquals(
                    assertThrows(
                                    MalformedMessageException.class,
                                    () -> CODEC.decodeWithVersion(Arrays.copyOf(encoded, length)))
                            .getMessage(),
                    assertThrows(MalformedMessageException.class, () -> CODEC.decodeDetached(fetched, OFFSET, length))
                            .getMessage());
        }
        assertThrows(IndexOutOfBoundsException.class, () -> CODEC.decodeDetached(encoded, 1, encoded.length));
    }

    @Test
    void theInputIsNotCopiedAsAWhole() {
        byte[] encoded = CODEC.encodeWithVersion(parcel("x".repeat(30_000)), 0);

        Allocation.assertBelow(35_000, () -> CODEC.decodeDetached(encoded, 0, encoded.length));
    }

    private static Parcel parcel(String name) {
        ByteBuffer bytes = ByteBuffer.wrap(new byte[] {1, 2});
        return new Parcel(
                7, name, bytes, List.of(bytes), Records.of(new byte[] {3}), TaggedFields.of(TaggedField.of(5, (byte)
                        4)));
    }

    private static byte[] surround(byte[] bytes) {
        return ByteBuffer.allocate(bytes.length + 2 * OFFSET).put(OFFSET, bytes).array();
    }
}

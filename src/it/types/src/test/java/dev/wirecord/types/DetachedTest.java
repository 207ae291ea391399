package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ByteReader;
import dev.wirecord.record.Records;
import dev.wirecord.support.Allocation;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noComponentSharesALargeBufferWithoutAnArray(boolean isDirect) {
        byte[] body = CODEC.at(0).encode(parcel("box"));
        int count = 100;
        int size = count * body.length;
        ByteBuffer memory = isDirect ? ByteBuffer.allocateDirect(size) : ByteBuffer.allocate(size);
        while (memory.hasRemaining()) {
            memory.put(body);
        }
        ByteBuffer bodies = (isDirect ? memory.duplicate() : memory.asReadOnlyBuffer())
                .flip()
                .order(ByteOrder.LITTLE_ENDIAN);

        ByteReader reader = ByteReader.of(bodies);
        List<Parcel> decoded =
                Stream.generate(() -> CODEC.at(0).read(reader)).limit(count).toList();
        memory.put(0, new byte[size]);

        assertEquals(size, reader.offset());
        decoded.forEach(parcel -> assertArrayEquals(body, CODEC.at(0).encode(parcel)));
    }

    @Test
    void onlyTheValuesOfAHeapBufferAreCopied() {
        ByteBuffer bodies = ByteBuffer.allocate(1_000_000).put(0, CODEC.at(0).encode(parcel("box")));

        Allocation.assertBelow(5_000, () -> CODEC.at(0).read(ByteReader.of(bodies)));
    }

    @Test
    void aTruncatedBodyFailsInALargeBufferAsInAnArray() {
        byte[] body = CODEC.at(0).encode(parcel("x".repeat(600)));

        for (int length = 0; length < body.length; length++) {
            byte[] array = Arrays.copyOf(body, length);
            ByteBuffer buffer = ByteBuffer.wrap(surround(body), OFFSET, length).asReadOnlyBuffer();
            assertEquals(
                    assertThrows(
                                    MalformedMessageException.class,
                                    () -> CODEC.at(0).decode(array))
                            .getMessage(),
                    assertThrows(
                                    MalformedMessageException.class,
                                    () -> CODEC.at(0).decode(buffer))
                            .getMessage());
            assertEquals(OFFSET, buffer.position());
        }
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

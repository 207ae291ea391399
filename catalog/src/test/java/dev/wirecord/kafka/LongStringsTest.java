package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.io.ByteWriter;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Long strings have their own encoder, which works in chunks and writes the length last. */
class LongStringsTest {

    // Version 0 is classic and version 2 is flexible.
    private static final MessageCodec<DeleteGroupsRequest> CODEC = DeleteGroupsRequestCodec.INSTANCE;

    @ParameterizedTest
    @ValueSource(strings = {"a", "é", "蟹", "\uD83E\uDD80", "\uD83E", "\uDD80"})
    void matchKafkaAtEveryBoundary(String character) {
        for (int boundary : new int[] {1_024, 2_048, 16_383, 32_762}) {
            for (int before = boundary - 6; before <= boundary; before++) {
                String text = "x".repeat(before) + character;
                assertMatchesKafka(List.of(text, text + "y", character.repeat(before / 4)));
            }
        }
    }

    @Test
    void fillABufferExactlyOrMakeItGrow() {
        // Fewer characters than a two-byte compact length can count, but more bytes.
        List<String> groups = List.of("é".repeat(8_200));
        for (short version : new short[] {0, 2}) {
            for (int capacity = 16_395; capacity <= 16_410; capacity++) {
                ByteWriter out = new ByteWriter(capacity);
                out.writeInt16(version);
                CODEC.write(out, request(groups), version);

                assertArrayEquals(kafkaBytes(groups, version), out.toByteArray());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void anOverlongStringIsReportedWithItsPath(int version) {
        for (String overlong : List.of("x".repeat(32_768), "é".repeat(16_384))) {
            DeleteGroupsRequest request = request(List.of("x".repeat(32_767), overlong, "z"));

            var error = assertThrows(InvalidValueException.class, () -> CODEC.encodeWithVersion(request, version));

            assertEquals(Optional.of("groupsNames[1]"), error.fieldPath());
        }
    }

    private static void assertMatchesKafka(List<String> groups) {
        for (short version : new short[] {0, 2}) {
            assertArrayEquals(kafkaBytes(groups, version), CODEC.encodeWithVersion(request(groups), version));
        }
    }

    private static byte[] kafkaBytes(List<String> groups, short version) {
        return MessageUtil.toVersionPrefixedBytes(version, new DeleteGroupsRequestData().setGroupsNames(groups));
    }

    private static DeleteGroupsRequest request(List<String> groups) {
        return new DeleteGroupsRequestBuilder().groupsNames(groups).build();
    }
}

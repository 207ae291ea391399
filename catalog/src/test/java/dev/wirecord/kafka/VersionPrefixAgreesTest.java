package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.kafka.group.OffsetCommitValue;
import dev.wirecord.kafka.group.OffsetCommitValueCodec;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionPrefixAgreesTest {

    @ParameterizedTest
    @ValueSource(shorts = {0, 1, 2, 3, 4})
    void matchesTheValuesOfTheGroupCoordinator(short version) {
        byte[] kafkas = MessageUtil.toVersionPrefixedBytes(
                version,
                new org.apache.kafka.coordinator.group.generated.OffsetCommitValue()
                        .setOffset(42)
                        .setMetadata("note"));

        OffsetCommitValue ours = OffsetCommitValueCodec.INSTANCE.decodeWithVersion(kafkas);

        assertEquals(42, ours.offset());
        assertEquals("note", ours.metadata());
        assertArrayEquals(kafkas, OffsetCommitValueCodec.INSTANCE.encodeWithVersion(ours, version));
    }
}

package dev.wirecord.types;

import static dev.wirecord.types.Codecs.assertBytes;
import static dev.wirecord.types.Codecs.codec;
import static dev.wirecord.types.Codecs.malformed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.annotation.KafkaField;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.KafkaRetired;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.NegotiatedVersions;
import dev.wirecord.io.ByteWriter;
import dev.wirecord.type.TaggedField;
import dev.wirecord.type.TaggedFields;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the limits of the fast paths in generated code: the values, versions and capacities at which they must not apply. */
@SuppressWarnings("NullAway") // Some fields are null.
class GeneratedFastPathsTest {

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "1+")
    record Route(List<Stop> stops) {
        record Stop(byte kind, short gate, int minute, TaggedFields unknown) {}
    }

    /** The fields of a stop share one capacity check, which includes the tag section in version 1. */
    @Test
    void aRunOfFixedSizeFieldsDetectsEveryLackOfCapacity() {
        Route route = new Route(List.of(new Route.Stop((byte) 1, (short) 2, 3, TaggedFields.EMPTY)));
        var codec = (GeneratedFastPathsTest_RouteCodec) codec(Route.class);
        List<String> encodings = List.of("00000001 01 0002 00000003", "02 01 0002 00000003 00 00");

        for (int i = 0; i < encodings.size(); i++) {
            int version = i;
            assertBytes(encodings.get(version), route, version);
            int size = encodings.get(version).replace(" ", "").length() / 2;
            for (int capacity = 1; capacity < size; capacity++) {
                ByteWriter out = new ByteWriter(capacity);
                // The public methods would first reserve the size of the previous message.
                RuntimeException full =
                        assertThrows(RuntimeException.class, () -> codec.writeMessage(out, 0, route, version));

                assertTrue(out.makeRoom(full), "capacity " + capacity + " in version " + version + ": " + full);
            }
        }
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record Ratio(double value) {}

    @Test
    void aValueOfFixedSizeHasAFastPath() {
        var codec = (GeneratedFastPathsTest_RatioCodec) codec(Ratio.class);

        assertNotNull(codec.encodeFixedSize(new Ratio(0.5), 0));
    }

    @Test
    void aValueOfFixedSizeKeepsTheBitsOfANan() {
        assertStored("0000 7ff8000000000001", new Ratio(Double.longBitsToDouble(0x7ff8000000000001L)), Ratio.class);
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0", flexible = "0+")
    record OpenKey(int id, TaggedFields unknown) {}

    @Test
    void fixedSizeFieldsAreFollowedByTheUnknownTaggedFields() {
        OpenKey key = new OpenKey(7, TaggedFields.of(TaggedField.of(3, (byte) 9)));

        assertStored("0000 00000007 01 03 01 09", key, OpenKey.class);
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0")
    record ShrunkKey(int id) {
        @KafkaRetired
        record Retired(@KafkaField(after = "id") short region) {}
    }

    @Test
    void fixedSizeFieldsAreFollowedByTheDefaultOfARetiredField() {
        assertStored("0000 00000007 0000", new ShrunkKey(7), ShrunkKey.class);
    }

    private static <T> void assertStored(String hex, T value, Class<T> type) {
        assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(codec(type).encodeWithVersion(value, 0)));
    }

    @KafkaMessage(type = MessageType.DATA, versions = "0-1", flexible = "0+")
    record LateTag(
            @KafkaField(versions = "1+", tag = 16_384, nullable = "1+", defaultValue = "null")
            String note) {}

    @Test
    void aThreeByteTagIsReadOnlyInItsVersions() {
        String hex = "01 808001 02 0261";

        assertBytes(hex, new LateTag("a"), 1);
        malformed(LateTag.class, 0, hex);
    }

    @KafkaMessage(apiKey = 1778, type = MessageType.REQUEST, versions = "0-1", flexible = "none")
    record LookupRequest(@KafkaField(nullable = "0") String name) {}

    @Test
    void theHighestVersionIsNotChosenForANullThatItCannotEncode() {
        NegotiatedVersions versions =
                CodecRegistry.of(codec(LookupRequest.class)).negotiate(List.of(new ApiVersionRange(1778, 0, 1)));

        assertEquals(1, versions.bestFor(new LookupRequest("a")));
        assertEquals(0, versions.bestFor(new LookupRequest(null)));
    }
}

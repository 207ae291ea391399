package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.oracle.bridge.RecordMessage;
import dev.wirecord.oracle.draw.RandomValues;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the decoding of small bodies, which has its own path, with the entry points that take the general path. */
class SmallBodiesTest {

    private static final int MAX_TRUNCATIONS = 40;
    private static final int MUTATIONS = 20;
    private static final int PADDING = 5;

    static List<MessageCodec<?>> smallBodies() {
        return Comparison.codecs(new KafkaCodecs()).stream()
                .filter(SmallBodiesTest::hasOwnPath)
                .toList();
    }

    private static boolean hasOwnPath(MessageCodec<?> codec) {
        return Arrays.stream(codec.getClass().getDeclaredMethods())
                .anyMatch(method -> method.getName().equals("decodeSmallBody"));
    }

    @Test
    void onlyUntaggedStringsListsAndStructsPreventThePath() {
        assertTrue(hasOwnPath(HeartbeatResponseCodec.INSTANCE), "numbers");
        assertTrue(hasOwnPath(SaslAuthenticateRequestCodec.INSTANCE), "bytes");
        assertTrue(hasOwnPath(BrokerHeartbeatRequestCodec.INSTANCE), "a tagged list");
        assertFalse(hasOwnPath(SaslHandshakeRequestCodec.INSTANCE), "a string");
        assertFalse(hasOwnPath(DeleteGroupsResponseCodec.INSTANCE), "a list");
    }

    @ParameterizedTest
    @MethodSource("smallBodies")
    void valuesErrorsAndPositionsAreThoseOfTheGeneralPath(MessageCodec<?> codec) {
        for (int version = codec.versions().lowest();
                version <= codec.versions().highest();
                version++) {
            Random random = new Random(version);
            VersionedCodec<?> at = codec.at(version);
            byte[] body =
                    RecordMessage.of(codec).encode(new RandomValues(codec.schema()).draw(random, version), version);

            compare(at, body);
            compare(at, Arrays.copyOf(body, body.length + 1));
            // A size prefix makes the error suggest Frames.
            compare(
                    at,
                    ByteBuffer.allocate(body.length + 8)
                            .putInt(body.length + 4)
                            .putInt(7)
                            .put(body)
                            .array());
            for (int length = 0; length < body.length; length += 1 + body.length / MAX_TRUNCATIONS) {
                compare(at, Arrays.copyOf(body, length));
            }
            for (int i = 0; body.length > 0 && i < MUTATIONS; i++) {
                byte[] mutated = body.clone();
                mutated[random.nextInt(body.length)] = (byte) random.nextInt(256);
                compare(at, mutated);
            }
        }
    }

    private static void compare(VersionedCodec<?> codec, byte[] body) {
        String input = codec + " " + HexFormat.of().formatHex(body);
        assertEquals(
                outcome(() -> codec.decode(body, ReadProfile.STRICT, ReadLimits.DEFAULT)),
                outcome(() -> codec.decode(body)),
                input);

        // The buffer has an array offset and a position, and the array goes on after its limit.
        ByteBuffer buffer = ByteBuffer.allocate(body.length + 3 * PADDING)
                .put(2 * PADDING, body)
                .slice(PADDING, PADDING + body.length)
                .position(PADDING);
        Object expected = outcome(() -> codec.decode(body, ReadProfile.STRICT, ReadLimits.DEFAULT));
        assertEquals(expected, outcome(() -> codec.decode(buffer)), input);
        assertEquals(expected instanceof String ? PADDING : buffer.limit(), buffer.position(), input);
    }

    /** Returns the value, or the text of the error, which has its field and offset. */
    private static Object outcome(Supplier<?> decode) {
        try {
            return decode.get();
        } catch (KafkaCodecException e) {
            return e.toString();
        }
    }
}

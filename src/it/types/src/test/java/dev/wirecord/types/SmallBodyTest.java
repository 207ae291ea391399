package dev.wirecord.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.annotation.KafkaCode;
import dev.wirecord.annotation.KafkaMessage;
import dev.wirecord.annotation.MessageType;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request without strings, lists and structs has its own decoding path. There, too, the user's code can reject a value. */
class SmallBodyTest {

    enum Unit {
        @KafkaCode(0)
        SECONDS
    }

    @KafkaMessage(apiKey = 1777, type = MessageType.REQUEST, versions = "0", flexible = "none")
    record WaitRequest(Unit unit, short count) {
        WaitRequest {
            if (count < 1) {
                throw new IllegalArgumentException("count must be at least 1, but was " + count);
            }
        }
    }

    private final VersionedCodec<WaitRequest> codec = SmallBodyTest_WaitRequestCodec.INSTANCE.at(0);

    /** The inputs have an unknown code, a count that the constructor rejects, and both. */
    @ParameterizedTest
    @ValueSource(strings = {"070001", "000000", "070000"})
    void rejectedValueHasTheErrorOfTheGeneralPath(String hex) {
        byte[] body = HexFormat.of().parseHex(hex);
        ByteBuffer buffer = ByteBuffer.allocate(8).put(2, body).position(2).limit(5);
        String expected = error(() -> codec.decode(body, ReadProfile.STRICT, ReadLimits.DEFAULT));

        assertEquals(expected, error(() -> codec.decode(body)));
        assertEquals(expected, error(() -> codec.decode(buffer)));
        assertEquals(2, buffer.position());
    }

    private static String error(Executable decode) {
        RuntimeException error = assertThrows(RuntimeException.class, decode);
        return error + " " + Arrays.toString(error.getSuppressed());
    }
}

package dev.wirecord.frame;

import static dev.wirecord.Hex.hex;
import static dev.wirecord.Hex.hexBuffer;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.PingRequestCodec;
import dev.wirecord.codec.PingResponseCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnprefixedInputTest {

    private static final String REQUEST = "03e8 0000 00000007 0002 6162 0002 6869";
    private static final String RESPONSE = "00000007 0001";

    private final CodecRegistry registry = CodecRegistry.of(new PingRequestCodec(), new PingResponseCodec());
    private final Frames prefixed = new Frames(registry);
    private final Frames frames = prefixed.withUnprefixedInput();

    @Test
    void decodesTheRemainingBytesOfAnyBuffer() {
        RequestFrame<?> expected = prefixed.decodeRequest(hexBuffer("00000010", REQUEST));
        for (Frames each :
                List.of(frames, frames.withViews(), prefixed.withViews().withUnprefixedInput())) {
            for (ByteBuffer bytes : List.of(ByteBuffer.allocate(30), ByteBuffer.allocateDirect(30))) {
                bytes.put(hex("555555", REQUEST)).flip().position(3);

                assertEquals(new RequestHeader(1000, 0, 7, "ab"), each.decodeRequestHeader(bytes));
                assertEquals(expected, each.decodeRequest(bytes));
                assertFalse(bytes.hasRemaining());
            }
        }
        assertEquals(
                prefixed.decodeResponse(hexBuffer("00000006", RESPONSE), 1000, 0),
                frames.decodeResponse(hexBuffer(RESPONSE), 1000, 0));
    }

    @Test
    void encodingStillWritesThePrefix() {
        RequestFrame<?> request = frames.decodeRequest(hexBuffer(REQUEST));

        assertArrayEquals(hex("00000010", REQUEST), frames.encodeRequest(request.header(), request.body()));
    }

    @Test
    void errorsCountFromTheHeader() {
        assertMalformed(
                "PingRequest v0, text, byte 14: string length 2 exceeds the remaining bytes (1 byte left)",
                frames,
                hexBuffer(REQUEST).limit(15));
        assertMalformed("byte 0: expected an int16 (0 bytes left)", frames, ByteBuffer.allocate(0));
    }

    @Test
    void theFrameSizeLimitApplies() {
        Frames limited = new Frames(registry, ReadProfile.STRICT, ReadLimits.DEFAULT.withMaxFrameBytes(15));

        assertMalformed(
                "byte 0: frame size 16 exceeds the limit of 15 (16 bytes left)",
                limited.withUnprefixedInput(),
                hexBuffer(REQUEST));
    }

    private static void assertMalformed(String message, Frames frames, ByteBuffer request) {
        assertEquals(
                message,
                assertThrows(MalformedMessageException.class, () -> frames.decodeRequest(request))
                        .getMessage());
        assertEquals(0, request.position());
    }
}

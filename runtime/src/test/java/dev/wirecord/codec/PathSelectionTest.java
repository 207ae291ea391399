package dev.wirecord.codec;

import static dev.wirecord.Hex.assertHex;
import static dev.wirecord.Hex.hex;
import static dev.wirecord.Hex.hexBuffer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.wirecord.io.Input;
import dev.wirecord.io.Output;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.MessageType;
import dev.wirecord.schema.Versions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a codec's fast paths are taken. Other tests cannot tell, because the general path has the same result. */
class PathSelectionTest {

    private static final PingResponse PING = new PingResponse((short) 7);

    private final List<String> calls = new ArrayList<>();

    @Test
    void decodesASmallBodyInAnArrayOrAHeapBufferOnTheFastPath() {
        VersionedCodec<PingResponse> codec = new RecordingCodec(/* hasFastPaths= */ true).at(0);

        assertEquals(PING, codec.decode(hex("0007")));
        assertEquals(PING, codec.decode(hexBuffer("55 66 0007").slice(1, 3).position(1)));

        assertEquals(List.of("decodeSmallBody", "decodeSmallBody"), calls);
    }

    @Test
    void decodesABufferWithoutAnAccessibleArrayOnTheGeneralPath() {
        VersionedCodec<PingResponse> codec = new RecordingCodec(/* hasFastPaths= */ true).at(0);

        assertEquals(PING, codec.decode(hexBuffer("0007").asReadOnlyBuffer()));
        assertEquals(PING, codec.decode(ByteBuffer.allocateDirect(2).put(0, hex("0007"))));

        assertEquals(List.of(), calls);
    }

    @Test
    void encodesAValueOfFixedSizeWithoutAWriter() {
        assertHex("0000 0007", new RecordingCodec(/* hasFastPaths= */ true).encodeWithVersion(PING, 0));

        assertEquals(List.of(), calls);
    }

    @Test
    void aCodecWithoutFastPathsTakesTheGeneralOnes() {
        RecordingCodec codec = new RecordingCodec(/* hasFastPaths= */ false);

        assertEquals(PING, codec.at(0).decode(hex("0007")));
        assertEquals(PING, codec.at(0).decode(hexBuffer("0007")));
        assertHex("0000 0007", codec.encodeWithVersion(PING, 0));

        assertEquals(List.of("writeMessage"), calls);
    }

    private final class RecordingCodec extends MessageCodec<PingResponse> {

        private final boolean hasFastPaths;

        RecordingCodec(boolean hasFastPaths) {
            super(
                    PingResponse.class,
                    "PingResponse",
                    MessageType.RESPONSE,
                    PingRequestCodec.API_KEY,
                    Versions.parse("0"),
                    Versions.NONE,
                    Versions.parse("0"),
                    /* hasSmallBody= */ hasFastPaths);
            this.hasFastPaths = hasFastPaths;
        }

        @Override
        protected MessageSchema createSchema() {
            return new PingResponseCodec().schema();
        }

        @Override
        protected PingResponse readMessage(Input in, int version) {
            return new PingResponse(in.readInt16());
        }

        @Override
        protected PingResponse decodeSmallBody(byte[] bytes, int from, int to, int version, ByteBuffer buffer) {
            calls.add("decodeSmallBody");
            return super.decodeSmallBody(bytes, from, to, version, buffer);
        }

        @Override
        protected int writeMessage(Output out, int at, PingResponse message, int version) {
            calls.add("writeMessage");
            return out.putInt16(at, message.errorCode());
        }

        @Override
        protected byte[] encodeFixedSize(PingResponse message, int version) {
            return hasFastPaths
                    ? ByteBuffer.allocate(4)
                            .putShort((short) version)
                            .putShort(message.errorCode())
                            .array()
                    : null;
        }
    }
}

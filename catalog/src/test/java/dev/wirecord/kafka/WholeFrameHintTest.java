package dev.wirecord.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ByteReader;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The error for a whole frame that is decoded as a body names the method that decodes it. */
class WholeFrameHintTest {

    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final Frames FRAMES = new Frames(REGISTRY);
    private static final String HINT = "; the input seems to be a whole frame with size prefix and header,"
            + " but a codec decodes only the body: use Frames.";

    @Test
    void aRequestFrameFailsInAField() {
        byte[] frame = frame(
                new RequestHeaderData().setRequestApiKey((short) 25).setRequestApiVersion((short) 4),
                2,
                new AddOffsetsToTxnRequestData());
        VersionedCodec<?> codec = REGISTRY.request(25, 4);
        ByteBuffer direct =
                ByteBuffer.allocateDirect(3 + frame.length).put(3, frame).position(3);
        String expected = "AddOffsetsToTxnRequest v4, transactionalId, byte 1: string must not be null in this version"
                + HINT + "decodeRequest (27 bytes left)";

        assertEquals(expected, error(() -> codec.decode(frame)).getMessage());
        assertEquals(expected, error(() -> codec.decode(direct)).getMessage());
        assertEquals(expected, error(() -> codec.read(ByteReader.of(frame))).getMessage());
        assertEquals(
                AddOffsetsToTxnRequest.builder().build(),
                FRAMES.decodeRequest(direct).body());
    }

    @Test
    void aResponseFrameHasTrailingBytes() {
        byte[] frame = frame(new ResponseHeaderData(), 1, new AddOffsetsToTxnResponseData());

        assertEquals(
                "trailing bytes after the message" + HINT + "decodeResponse",
                error(() -> REGISTRY.response(25, 4).decode(frame)).reason());
        assertEquals(
                AddOffsetsToTxnResponse.builder().build(),
                FRAMES.decodeResponse(ByteBuffer.wrap(frame), 25, 4).body());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "000000", "00000000", "0000000100", "0000000500000000"})
    void inputWithoutASizePrefixAndHeaderGetsNoHint(String hex) {
        assertNoHint(() -> REGISTRY.response(25, 4).decode(HexFormat.of().parseHex(hex)));
    }

    @Test
    void aMalformedBodyInAFrameGetsNoHint() {
        ByteBuffer frame = ByteBuffer.wrap(HexFormat.of().parseHex("000000060000000700ff"));
        assertNoHint(() -> FRAMES.decodeResponse(frame, 25, 4));
    }

    @Test
    void aDataMessageGetsNoHint() {
        byte[] bytes = HexFormat.of().parseHex("0000000400000000");
        assertNoHint(() -> REGISTRY.codec("ConsumerProtocolAssignment").at(0).decode(bytes));
    }

    private static void assertNoHint(Executable decode) {
        String reason = error(decode).reason();
        assertFalse(reason.contains("frame"), reason);
    }

    private static MalformedMessageException error(Executable decode) {
        return assertThrows(MalformedMessageException.class, decode);
    }

    private static byte[] frame(Message header, int headerVersion, Message body) {
        ByteBuffer bytes = RequestUtils.serialize(header, (short) headerVersion, body, (short) 4);
        return ByteBuffer.allocate(4 + bytes.remaining())
                .putInt(bytes.remaining())
                .put(bytes)
                .array();
    }
}

package dev.wirecord.net.capture;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Encodes frames by hand, following Kafka's protocol guide. */
final class TestFrames {

    private TestFrames() {}

    static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    static byte[] int16(int value) {
        return ByteBuffer.allocate(2).putShort((short) value).array();
    }

    static byte[] int32(int value) {
        return ByteBuffer.allocate(4).putInt(value).array();
    }

    static byte[] string(@Nullable String text) {
        if (text == null) {
            return int16(-1);
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return concat(int16(bytes.length), bytes);
    }

    static byte[] frame(byte[]... parts) {
        byte[] content = concat(parts);
        return concat(int32(content.length), content);
    }

    static byte[] request(int apiKey, int version, int correlationId, @Nullable String clientId, byte[] body) {
        return frame(int16(apiKey), int16(version), int32(correlationId), string(clientId), body);
    }

    static byte[] heartbeat(int correlationId) {
        return heartbeat(correlationId, "app");
    }

    static byte[] heartbeat(int correlationId, @Nullable String clientId) {
        return request(12, 0, correlationId, clientId, concat(string("g"), int32(1), string("m")));
    }

    static byte[] heartbeatResponse(int correlationId) {
        return frame(int32(correlationId), int16(0));
    }

    static byte[] produce(int correlationId, int version, int acks, byte[] records) {
        byte[] transactionalId = version >= 3 ? string(null) : new byte[0];
        byte[] topic = concat(string("orders"), int32(1), int32(0), frame(records));
        return request(
                0, version, correlationId, "app", concat(transactionalId, int16(acks), int32(1000), int32(1), topic));
    }

    /** Returns a response to Produce v2 to v4. */
    static byte[] produceResponse(int correlationId) {
        return frame(int32(correlationId), int32(1), string("orders"), int32(1), new byte[4 + 2 + 8 + 8 + 4]);
    }
}

package dev.wirecord.net.internal.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;

class ThrottleTimesTest {

    private final ThrottleTimes times = new ThrottleTimes(CodecRegistry.of());

    @Test
    void readsEveryResponseThatKafkaEncodes() throws Exception {
        int throttled = 0;
        for (ApiKeys api : ApiKeys.values()) {
            for (short version : api.allVersions()) {
                ApiMessage response = api.messageType.newResponse();
                boolean hasField = api.messageType.responseSchemas()[version].get("throttle_time_ms") != null;
                if (hasField) {
                    Method setter = response.getClass().getMethod("setThrottleTimeMs", int.class);
                    setter.invoke(response, 1234);
                    throttled++;
                }
                ByteBuffer bytes = RequestUtils.serialize(
                        new ResponseHeaderData(), api.responseHeaderVersion(version), response, version);
                ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                        .putInt(bytes.remaining())
                        .put(bytes)
                        .flip();
                assertEquals(
                        hasField ? 1234 : 0,
                        times.millis(new RequestId(api.id, version, 0), frame),
                        api + " v" + version);
                assertEquals(0, frame.position());
            }
        }
        assertTrue(throttled > 100);
    }

    @Test
    void ignoresUnknownAndTruncatedResponses() {
        ByteBuffer headerOnly = ByteBuffer.allocate(8).putInt(0, 4);
        assertEquals(0, times.millis(new RequestId(9999, 0, 0), headerOnly));
        assertEquals(0, times.millis(new RequestId(-1, -1, -1), headerOnly));
        assertEquals(0, times.millis(new RequestId(ApiKeys.HEARTBEAT.id, 99, 0), headerOnly));
        assertEquals(0, times.millis(new RequestId(ApiKeys.HEARTBEAT.id, 1, 0), headerOnly));
    }
}

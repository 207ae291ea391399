package dev.wirecord.netty;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Frames as kafka-clients encodes them. */
final class KafkaFrames {

    static final short PRODUCE_VERSION = 12;
    static final short FETCH_VERSION = 12;
    static final short HEARTBEAT_VERSION = 4;

    private KafkaFrames() {}

    static byte[] heartbeat(int correlationId, String group) {
        return request(correlationId, HEARTBEAT_VERSION, new HeartbeatRequestData().setGroupId(group));
    }

    static byte[] heartbeatResponse(int correlationId, int throttleTimeMs) {
        return response(
                correlationId, HEARTBEAT_VERSION, new HeartbeatResponseData().setThrottleTimeMs(throttleTimeMs));
    }

    static byte[] produce(int correlationId, int acks, String topic, int valueBytes) {
        ProduceRequestData request = new ProduceRequestData().setAcks((short) acks);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic)
                        .setPartitionData(List.of(
                                new ProduceRequestData.PartitionProduceData().setRecords(records(valueBytes)))));
        return request(correlationId, PRODUCE_VERSION, request);
    }

    static byte[] fetch(int correlationId) {
        return request(correlationId, FETCH_VERSION, new FetchRequestData());
    }

    static byte[] fetchResponse(int correlationId, int valueBytes) {
        FetchResponseData.FetchableTopicResponse topic = new FetchResponseData.FetchableTopicResponse()
                .setTopic("t")
                .setPartitions(List.of(new FetchResponseData.PartitionData().setRecords(records(valueBytes))));
        return response(correlationId, FETCH_VERSION, new FetchResponseData().setResponses(List.of(topic)));
    }

    static MemoryRecords records(int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random(valueBytes).nextBytes(value);
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, value));
    }

    static byte[] request(int correlationId, short version, ApiMessage body) {
        RequestHeader header = new RequestHeader(ApiKeys.forId(body.apiKey()), version, "test", correlationId);
        return withSize(RequestUtils.serialize(header.data(), header.headerVersion(), body, version));
    }

    static byte[] response(int correlationId, short version, ApiMessage body) {
        return withSize(RequestUtils.serialize(
                new ResponseHeaderData().setCorrelationId(correlationId),
                ApiKeys.forId(body.apiKey()).responseHeaderVersion(version),
                body,
                version));
    }

    private static byte[] withSize(ByteBuffer payload) {
        return ByteBuffer.allocate(Integer.BYTES + payload.remaining())
                .putInt(payload.remaining())
                .put(payload)
                .array();
    }

    /** Concatenates the parts in a pooled direct buffer, like one that a socket channel reads into. */
    static ByteBuf direct(byte[]... parts) {
        ByteBuf buffer = ByteBufAllocator.DEFAULT.directBuffer();
        for (byte[] part : parts) {
            buffer.writeBytes(part);
        }
        return buffer;
    }

    /** Returns the content of a buffer and releases it. */
    static byte[] consume(ByteBuf buffer) {
        assertNotNull(buffer, "no frame");
        byte[] bytes = ByteBufUtil.getBytes(buffer);
        buffer.release();
        return bytes;
    }
}

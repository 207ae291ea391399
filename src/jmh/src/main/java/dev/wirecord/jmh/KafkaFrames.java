package dev.wirecord.jmh;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Encodes and decodes size-prefixed frames with kafka-clients. It takes the steps of {@code RequestHeader.parse}, {@code
 * AbstractRequest.parseRequest} and {@code RequestUtils.serialize}, but omits their wrapper objects and validation, which
 * Wirecord has no equivalent of.
 */
final class KafkaFrames {

    /** A decoded frame. */
    record Frame<H>(H header, Message body) {}

    private KafkaFrames() {}

    static Frame<RequestHeaderData> decodeRequest(ByteBuffer frame) {
        ByteBufferAccessor in = new ByteBufferAccessor(frame.position(Integer.BYTES));
        ApiKeys api = ApiKeys.forId(frame.getShort(Integer.BYTES));
        short version = frame.getShort(Integer.BYTES + Short.BYTES);
        return new Frame<>(new RequestHeaderData(in, api.requestHeaderVersion(version)), readRequest(in, api, version));
    }

    static Frame<ResponseHeaderData> decodeResponse(ByteBuffer frame, short apiKey, short version) {
        ByteBufferAccessor in = new ByteBufferAccessor(frame.position(Integer.BYTES));
        ApiKeys api = ApiKeys.forId(apiKey);
        return new Frame<>(
                new ResponseHeaderData(in, api.responseHeaderVersion(version)), readResponse(in, api, version));
    }

    static byte[] encodeRequest(Frame<RequestHeaderData> frame) {
        short version = frame.header().requestApiVersion();
        return encode(frame, ApiKeys.forId(frame.header().requestApiKey()).requestHeaderVersion(version), version);
    }

    static byte[] encodeResponse(Frame<ResponseHeaderData> frame, short apiKey, short version) {
        return encode(frame, ApiKeys.forId(apiKey).responseHeaderVersion(version), version);
    }

    private static byte[] encode(Frame<? extends Message> frame, short headerVersion, short version) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        int size = frame.header().size(cache, headerVersion) + frame.body().size(cache, version);
        byte[] bytes = new byte[Integer.BYTES + size];
        ByteBufferAccessor out = new ByteBufferAccessor(ByteBuffer.wrap(bytes));
        out.writeInt(size);
        frame.header().write(out, cache, headerVersion);
        frame.body().write(out, cache, version);
        return bytes;
    }

    private static Message readRequest(ByteBufferAccessor in, ApiKeys api, short version) {
        return switch (api) {
            case PRODUCE -> new ProduceRequestData(in, version);
            case FETCH -> new FetchRequestData(in, version);
            case HEARTBEAT -> new HeartbeatRequestData(in, version);
            case CONSUMER_GROUP_HEARTBEAT -> new ConsumerGroupHeartbeatRequestData(in, version);
            case OFFSET_COMMIT -> new OffsetCommitRequestData(in, version);
            case LIST_OFFSETS -> new ListOffsetsRequestData(in, version);
            case METADATA -> new MetadataRequestData(in, version);
            case FIND_COORDINATOR -> new FindCoordinatorRequestData(in, version);
            default -> throw new IllegalArgumentException("unsupported API: " + api);
        };
    }

    private static Message readResponse(ByteBufferAccessor in, ApiKeys api, short version) {
        return switch (api) {
            case PRODUCE -> new ProduceResponseData(in, version);
            case FETCH -> new FetchResponseData(in, version);
            case HEARTBEAT -> new HeartbeatResponseData(in, version);
            case CONSUMER_GROUP_HEARTBEAT -> new ConsumerGroupHeartbeatResponseData(in, version);
            case OFFSET_COMMIT -> new OffsetCommitResponseData(in, version);
            case LIST_OFFSETS -> new ListOffsetsResponseData(in, version);
            case METADATA -> new MetadataResponseData(in, version);
            case FIND_COORDINATOR -> new FindCoordinatorResponseData(in, version);
            default -> throw new IllegalArgumentException("unsupported API: " + api);
        };
    }
}

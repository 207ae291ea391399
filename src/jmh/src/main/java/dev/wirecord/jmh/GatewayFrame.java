package dev.wirecord.jmh;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.entity.Entities;
import dev.wirecord.entity.Entity;
import dev.wirecord.entity.EntityMapper;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.jmh.message.ClusterMessages;
import dev.wirecord.jmh.message.Draw;
import dev.wirecord.jmh.message.GroupMessages;
import dev.wirecord.jmh.message.PayloadMessages;
import dev.wirecord.kafka.KafkaCodecs;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A ring of frames of one message, and what a gateway does with them: through field plans, or with typed codecs. */
final class GatewayFrame {

    private static final int SLOTS = 8;
    private static final CodecRegistry REGISTRY = CodecRegistry.of(new KafkaCodecs());
    private static final EntityMapper PREFIX = (type, name) -> "tenant-a." + name;

    private final Frames frames = new Frames(REGISTRY).withViews();
    private final Entities entities = new Entities(REGISTRY);
    private final BrokerAddresses addresses =
            new BrokerAddresses(REGISTRY, broker -> broker.at("gateway.example.com", 19092 + broker.nodeId()));

    private final RequestId id;
    private final boolean isRequest;

    /** The header of the request to which responses belong. */
    private final ByteBuffer request;

    private final ByteBuffer[] ring = new ByteBuffer[SLOTS];
    private int at;

    private GatewayFrame(int apiKey, int version, boolean isRequest, Function<Draw, Object> messages) {
        this.id = new RequestId(apiKey, version, 7);
        this.isRequest = isRequest;
        this.request = ByteBuffer.wrap(FrameBytes.of(REGISTRY.request(apiKey).schema(), version, 7, "c", new byte[0]));
        for (int i = 0; i < SLOTS; i++) {
            Object message = messages.apply(Draw.ascii(i));
            ring[i] = ByteBuffer.wrap(
                    isRequest
                            ? frames.encodeRequest(new RequestHeader(apiKey, version, 7, "client-1"), message)
                            : frames.encodeResponse(apiKey, version, new ResponseHeader(7), message));
        }
    }

    /** Creates the frames of a message, after running all others so that the JIT does not specialize on one. */
    static GatewayFrame of(String message, int profile) {
        List<GatewayFrame> all = new ArrayList<>();
        for (String each : List.of("PRODUCE", "PRODUCE_RESPONSE", "FETCH", "FETCH_V17", "METADATA", "OFFSET_COMMIT")) {
            all.add(create(each));
        }
        for (int i = 0; i < profile; i++) {
            for (GatewayFrame each : all) {
                each.requireSameEntityCount();
                each.decodeAndEncode();
                if (!each.isRequest) {
                    each.replaceAddresses();
                }
            }
        }
        return create(message);
    }

    private static GatewayFrame create(String message) {
        return switch (message) {
            case "PRODUCE" -> new GatewayFrame(ApiKeys.PRODUCE, 9, true, PayloadMessages::produce);
            case "PRODUCE_RESPONSE" -> new GatewayFrame(ApiKeys.PRODUCE, 12, false, PayloadMessages::produced);
            case "FETCH" -> new GatewayFrame(ApiKeys.FETCH, 12, false, PayloadMessages::fetch);
            case "FETCH_V17" -> new GatewayFrame(ApiKeys.FETCH, 17, false, PayloadMessages::fetch);
            case "METADATA" -> new GatewayFrame(ApiKeys.METADATA, 12, false, ClusterMessages::metadata);
            case "OFFSET_COMMIT" -> new GatewayFrame(ApiKeys.OFFSET_COMMIT, 9, true, GroupMessages::offsetCommit);
            default -> throw new IllegalArgumentException("unknown message " + message);
        };
    }

    private void requireSameEntityCount() {
        int slot = at;
        int count = list().size();
        at = slot;
        ByteBuffer renamed = ByteBuffer.wrap(Channel.joined(rename()));
        if (count != (isRequest ? entities.list(renamed) : entities.list(request, renamed)).size()) {
            throw new IllegalStateException("renaming changed the number of entities in " + id);
        }
    }

    private ByteBuffer next() {
        at = (at + 1) % SLOTS;
        return ring[at].rewind();
    }

    List<Entity> list() {
        return isRequest ? entities.list(next()) : entities.list(request, next());
    }

    ByteBuffer[] rename() {
        return isRequest ? entities.rename(next(), PREFIX) : entities.rename(request, next(), PREFIX);
    }

    ByteBuffer replaceAddresses() {
        return addresses.replace(id, next());
    }

    Object decode() {
        return isRequest ? frames.decodeRequest(next()) : frames.decodeResponse(next(), id.apiKey(), id.apiVersion());
    }

    /** Decodes and encodes without changing anything or copying records: less than a typed rewrite has to do. */
    ByteBuffer[] decodeAndEncode() {
        if (isRequest) {
            RequestFrame<?> frame = frames.decodeRequest(next());
            return frames.gatherRequest(frame.header(), frame.body());
        }
        ResponseFrame<?> frame = frames.decodeResponse(next(), id.apiKey(), id.apiVersion());
        return frames.gatherResponse(id.apiKey(), id.apiVersion(), frame.header(), frame.body());
    }
}

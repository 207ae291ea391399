package dev.wirecord.net.capture;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.CallFailedException;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.CancelApi;
import dev.wirecord.frame.Frames;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.BitSet;

/** Checks whether bytes are plausible Kafka frames. Every index is that of a size prefix. */
final class FrameChecks {

    /** The size prefix, API key, API version, correlation id and the length of the client id. */
    static final int REQUEST_HEADER = 14;

    /** The size prefix and the correlation id. */
    static final int RESPONSE_HEADER = 8;

    static final int MAX_FRAME_BYTES = ReadLimits.DEFAULT.maxFrameBytes();

    /** Leaves room for the APIs and versions of later releases, and covers those that Kafka 4 removed. */
    private static final int MAX_API_KEY = 127;

    private static final int MAX_VERSION = 31;

    /** How far a correlation id can advance between frames: Java clients use one counter for all their connections. */
    private static final int MAX_CORRELATION_STEP = 1 << 20;

    /** Java clients number SASL requests just below {@link Integer#MAX_VALUE}. */
    private static final int MIN_SASL_CORRELATION_ID = Integer.MAX_VALUE - 7;

    private static final int FIRST_TRANSACTIONAL_PRODUCE = 3;
    private static final int FIRST_FLEXIBLE_PRODUCE = 9;

    private final CodecRegistry registry;
    private final Frames frames;
    private final BitSet apiKeys = new BitSet();

    FrameChecks(CodecRegistry registry) {
        this.registry = registry;
        frames = new Frames(registry, ReadProfile.STRICT, ReadLimits.DEFAULT).withViews();
        apiKeys.set(0, MAX_API_KEY + 1);
        apiKeys.set(CancelApi.KEY);
        for (Api api : registry.apis()) {
            apiKeys.set(api.apiKey());
        }
    }

    static int apiKey(ByteBuffer bytes, int at) {
        return bytes.getShort(at + 4);
    }

    static int correlationId(ByteBuffer bytes, int at) {
        return bytes.getInt(at + 8);
    }

    /** Returns the client id with its length prefix, or as much of it as was captured. */
    static ByteBuffer clientId(ByteBuffer bytes, int at) {
        int length = Short.BYTES + Math.max(bytes.getShort(at + 12), 0);
        return bytes.slice(at + 12, Math.min(length, bytes.limit() - at - 12));
    }

    /** Returns whether raw SASL tokens follow a request. */
    static boolean precedesTokens(int apiKey, int version) {
        return apiKey == ApiKeys.SASL_HANDSHAKE && version == 0;
    }

    /** Returns whether a client could use one correlation id soon after another. */
    static boolean follows(int id, int previous) {
        return id - previous > 0 && id - previous <= MAX_CORRELATION_STEP;
    }

    static boolean isTruncated(ByteBuffer frame) {
        return frame.limit() - Integer.BYTES < frame.getInt(0);
    }

    static boolean isFrameSize(int size) {
        return size >= Integer.BYTES && size <= MAX_FRAME_BYTES;
    }

    static boolean isSaslCorrelationId(int id) {
        return id >= MIN_SASL_CORRELATION_ID;
    }

    /** Returns whether the bytes can be a request header of any API, including one that is unknown. */
    static boolean isRequestHeader(ByteBuffer bytes, int at) {
        int size = bytes.getInt(at);
        if (size < REQUEST_HEADER - Integer.BYTES || size > MAX_FRAME_BYTES) {
            return false;
        }
        int version = bytes.getShort(at + 6);
        int clientIdLength = bytes.getShort(at + 12);
        int key = apiKey(bytes, at);
        // Clients probe with versions of ApiVersions that the broker cannot know.
        return key >= 0
                && version >= 0
                && version <= (key == ApiKeys.API_VERSIONS ? Byte.MAX_VALUE : MAX_VERSION)
                && clientIdLength >= -1
                && clientIdLength <= size - (REQUEST_HEADER - Integer.BYTES);
    }

    /** Returns whether the bytes can be the start of a request of one of Kafka's APIs, or of one in the registry. */
    boolean isRequestStart(ByteBuffer bytes, int at) {
        return isRequestHeader(bytes, at)
                && apiKeys.get(apiKey(bytes, at))
                && (apiKey(bytes, at) != ApiKeys.PRODUCE || isProduceStart(bytes, at));
    }

    /** Returns whether a size prefix above the limit is followed by what can be the start of a request. */
    boolean isOversizedRequest(int size, ByteBuffer rest) {
        if (size <= MAX_FRAME_BYTES || rest.remaining() < REQUEST_HEADER - Integer.BYTES) {
            return false;
        }
        ByteBuffer atLimit = ByteBuffer.allocate(Integer.BYTES + rest.remaining());
        return isRequestStart(
                atLimit.putInt(MAX_FRAME_BYTES).put(rest.duplicate()).flip(), 0);
    }

    /** Checks acks, timeout and topic count as far as they are there, because any length followed by zeros is a Produce v0 header. */
    private static boolean isProduceStart(ByteBuffer bytes, int at) {
        int version = bytes.getShort(at + 6);
        int acks = at + REQUEST_HEADER + Math.max(bytes.getShort(at + 12), 0);
        if (version >= FIRST_FLEXIBLE_PRODUCE || acks + Short.BYTES > bytes.limit()) {
            return true;
        }
        if (version >= FIRST_TRANSACTIONAL_PRODUCE) {
            acks += Short.BYTES + Math.max(bytes.getShort(acks), 0);
        }
        int topics = acks + Short.BYTES + Integer.BYTES;
        return topics + Integer.BYTES > bytes.limit()
                || (Math.abs(bytes.getShort(acks)) <= 1
                        && bytes.getInt(acks + Short.BYTES) >= 0
                        && bytes.getInt(topics) > 0
                        && bytes.getInt(topics) < bytes.getInt(at));
    }

    boolean decodesAsRequest(ByteBuffer frame) {
        try {
            frames.decodeRequest(frame);
            return true;
        } catch (KafkaCodecException e) {
            return false;
        }
    }

    boolean hasResponseCodec(RequestId request) {
        return registry.api(request.apiKey())
                .flatMap(Api::response)
                .filter(response -> response.versions().contains(request.apiVersion()))
                .isPresent();
    }

    boolean decodesAsResponse(ByteBuffer frame, RequestId request) {
        try {
            frames.decodeResponse(frame, request.apiKey(), request.apiVersion());
            return true;
        } catch (CallFailedException e) {
            return true;
        } catch (KafkaCodecException e) {
            return false;
        }
    }
}

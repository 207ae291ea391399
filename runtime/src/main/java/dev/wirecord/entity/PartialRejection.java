package dev.wirecord.entity;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.entity.SplitStruct.SplitArray;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.FieldValues;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.explain.ValueWriter;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.plan.ArrayBounds;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.rejection.RequiredValues;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rejects some topics, groups or transactional ids of a request, and leaves the rest to be forwarded.
 *
 * <p>A denied entity fails its own element of the request, as it does on a broker. Where the response has no element for it, as
 * for the group of a JoinGroup request, the whole request fails. A producer's AddPartitionsToTxn is atomic: its other
 * partitions get OPERATION_NOT_ATTEMPTED. All frames have their size prefix, and no position changes. Results are copies.
 * Immutable and thread-safe.
 */
public final class PartialRejection {

    /** Arrays that only give partitions up, by API key. They may name deleted topics, and grant no access. */
    private static final Map<Integer, String> RELEASED_PARTITIONS = Map.of(
            ApiKeys.FETCH, "ForgottenTopicsData",
            ApiKeys.SHARE_FETCH, "ForgottenTopicsData",
            ApiKeys.CONSUMER_GROUP_HEARTBEAT, "TopicPartitions");

    /** These are forwarded even without topics: the client needs the brokers, or its session must advance or close. */
    private static final Set<Integer> ALWAYS_FORWARDED =
            Set.of(ApiKeys.METADATA, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE);

    private static final String SESSION_EPOCH = "SessionEpoch";

    /** Closes a fetch session, and starts no other (KIP-227). */
    private static final int FINAL_EPOCH = -1;

    /** Only brokers send the later versions of AddPartitionsToTxn. */
    private static final int LAST_PRODUCER_VERSION = 3;

    private record Forwarding(ByteBuffer request, SplitStruct split, MessagePlan response) {}

    private final @Nullable Forwarding forwarding;
    private final @Nullable ByteBuffer localResponse;

    private PartialRejection(@Nullable Forwarding forwarding, @Nullable ByteBuffer localResponse) {
        this.forwarding = forwarding;
        this.localResponse = localResponse;
    }

    /**
     * Applies a policy to a request.
     *
     * @param policy returns the error for an entity, or NONE to allow it
     * @return empty if the request can be forwarded as it is
     * @throws KafkaCodecException as {@link Entities#list(ByteBuffer)} does
     */
    public static Optional<PartialRejection> of(
            CodecRegistry registry, ByteBuffer request, Function<Entity, KafkaError> policy) {
        ByteBuffer frame = request.slice();
        RequestId id = RequestId.peek(frame);
        MessagePlan plan = MessagePlan.of(registry.request(id.apiKey()), id.apiVersion());
        FrameCursor in = plan.openFrame(frame);
        int start = in.position();
        Denials denials = new Denials(in, policy);
        new EntityWalk(plan, in, RequestContext.NONE, denials).run();
        int end = in.position();
        String releasing = RELEASED_PARTITIONS.get(id.apiKey());
        ArrayBounds released = releasing == null ? null : ArrayBounds.find(in, start, plan.body(), releasing);
        if (released != null) {
            denials.between(released.start(0), released.start(released.count())).clear();
        }
        return denials.between(start, end).isEmpty()
                ? Optional.empty()
                : Optional.of(split(registry, frame, start, end, new RequestSplitter(plan, in, denials)));
    }

    private static PartialRejection split(
            CodecRegistry registry, ByteBuffer frame, int start, int end, RequestSplitter splitter) {
        RequestId id = RequestId.peek(frame);
        MessagePlan plan = MessagePlan.of(registry.request(id.apiKey()), id.apiVersion());
        MessagePlan response = MessagePlan.of(registry.response(id.apiKey()), id.apiVersion());
        FieldValues values = body(plan, frame.slice(0, end), start);
        RequestSplitter.Scope scope = new RequestSplitter.Scope(
                plan.body(), start, end, values, response.schema().body());
        Optional<KafkaError> error = splitter.errorOf(scope);
        if (error.isPresent()) {
            return whole(registry, frame, error.get());
        }
        SplitStruct split = splitter.split(scope);
        Map<String, Object> remaining = new LinkedHashMap<>(split.remaining().fields());
        if (id.apiKey() == ApiKeys.FETCH && remaining.get(SESSION_EPOCH) instanceof Integer epoch) {
            // In a session the client would never name the rejected partitions again, and the broker never return them.
            if (epoch > 0) {
                return whole(registry, frame, KafkaError.INVALID_FETCH_SESSION_EPOCH);
            }
            remaining.put(SESSION_EPOCH, FINAL_EPOCH);
        }
        if (!ALWAYS_FORWARDED.contains(id.apiKey()) && split.arrays().stream().allMatch(SplitArray::isEmptied)) {
            boolean isAcksZero =
                    id.apiKey() == ApiKeys.PRODUCE && Short.valueOf((short) 0).equals(values.get("Acks"));
            return new PartialRejection(null, isAcksZero ? null : errorsOnly(id, response.schema(), split));
        }
        ByteBuffer request = withBody(plan, frame, start, new FieldValues(remaining, values.unknownTags()));
        PartialRejection partial = new PartialRejection(new Forwarding(request, split, response), null);
        if (id.apiKey() == ApiKeys.ADD_PARTITIONS_TO_TXN && id.apiVersion() <= LAST_PRODUCER_VERSION) {
            // After any error a producer assumes that nothing was added, and would never end the transaction.
            Optional<ByteBuffer> others =
                    whole(registry, request, KafkaError.OPERATION_NOT_ATTEMPTED).response();
            return new PartialRejection(
                    null, others.map(partial::merge).orElseGet(() -> errorsOnly(id, response.schema(), split)));
        }
        return partial;
    }

    private static PartialRejection whole(CodecRegistry registry, ByteBuffer frame, KafkaError error) {
        RequestId id = RequestId.peek(frame);
        Frames frames = new Frames(registry, ReadProfile.KAFKA, ReadLimits.DEFAULT.withMaxFrameBytes(frame.limit()));
        ResponseHeader header = new ResponseHeader(id.correlationId());
        return new PartialRejection(
                null,
                new ErrorResponses(registry)
                        .create(frames.decodeRequest(frame.duplicate()).body(), id.apiVersion(), error)
                        .map(body -> ByteBuffer.wrap(frames.encodeResponse(id.apiKey(), id.apiVersion(), header, body)))
                        .orElse(null));
    }

    private static ByteBuffer errorsOnly(RequestId id, MessageSchema response, SplitStruct split) {
        FieldValues empty = new RequiredValues(id.apiVersion())
                .complete(response.body(), new FieldValues(Map.of(), Collections.emptySortedMap()));
        byte[] body = ValueWriter.write(response, id.apiVersion(), split.merge(empty, false));
        return ByteBuffer.wrap(FrameBytes.of(response, id.apiVersion(), id.correlationId(), null, body));
    }

    /** Returns the request without the rejected elements; empty if nothing is left to forward. */
    public Optional<ByteBuffer> remainingRequest() {
        return Optional.ofNullable(forwarding).map(each -> each.request().duplicate());
    }

    /**
     * Returns the response for the client if there is no {@linkplain #remainingRequest remaining request}.
     *
     * @return empty if there is a remaining request, or if no response can carry the error, as with {@code acks=0}. A broker
     *     closes the connection in that case
     */
    public Optional<ByteBuffer> response() {
        return Optional.ofNullable(localResponse).map(ByteBuffer::duplicate);
    }

    /**
     * Adds the errors to the response to the remaining request.
     *
     * @throws IllegalStateException if there is no remaining request
     * @throws KafkaCodecException if the response is malformed
     */
    public ByteBuffer merge(ByteBuffer response) {
        if (forwarding == null) {
            throw new IllegalStateException("there is no remaining request, so there is no response to merge");
        }
        MessagePlan plan = forwarding.response();
        ByteBuffer frame = response.slice();
        int start = plan.openFrame(frame).position();
        boolean hasSession = plan.schema().apiKey() == ApiKeys.SHARE_FETCH;
        return withBody(plan, frame, start, forwarding.split().merge(body(plan, frame, start), hasSession));
    }

    private static FieldValues body(MessagePlan plan, ByteBuffer frame, int start) {
        return ValueReader.read(plan.schema(), plan.version(), frame.slice(start, frame.limit() - start));
    }

    private static ByteBuffer withBody(MessagePlan plan, ByteBuffer frame, int start, FieldValues values) {
        byte[] body = ValueWriter.write(plan.schema(), plan.version(), values);
        return ByteBuffer.allocate(start + body.length)
                .putInt(start - Integer.BYTES + body.length)
                .put(frame.slice(Integer.BYTES, start - Integer.BYTES))
                .put(body)
                .flip();
    }
}

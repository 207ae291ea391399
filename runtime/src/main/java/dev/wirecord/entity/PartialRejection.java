package dev.wirecord.entity;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.plan.FieldPlan;
import dev.wirecord.plan.FrameCursor;
import dev.wirecord.plan.MessagePlan;
import dev.wirecord.rejection.ErrorWriter;
import java.nio.ByteBuffer;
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

    private record Forwarding(ByteBuffer request, ResponseMerger merger) {}

    private final @Nullable Forwarding forwarding;
    private final @Nullable ByteBuffer localResponse;

    private PartialRejection(@Nullable Forwarding forwarding, @Nullable ByteBuffer localResponse) {
        this.forwarding = forwarding;
        this.localResponse = localResponse;
    }

    /**
     * Applies a policy to a request. The errors can be many times as large as the request; see {@link #ofLimited}.
     *
     * @param policy returns the error for an entity, or NONE to allow it
     * @return empty if the request can be forwarded as it is
     * @throws KafkaCodecException as {@link Entities#list(ByteBuffer)} does
     */
    public static Optional<PartialRejection> of(
            CodecRegistry registry, ByteBuffer request, Function<Entity, KafkaError> policy) {
        return create(registry, request, policy, false);
    }

    /**
     * Applies a policy to the request of an untrusted client, as {@link #of} does. If the errors would be {@linkplain
     * ErrorResponses#createFrame too large}, the result has neither a remaining request nor a response.
     */
    public static Optional<PartialRejection> ofLimited(
            CodecRegistry registry, ByteBuffer request, Function<Entity, KafkaError> policy) {
        return create(registry, request, policy, true);
    }

    private static Optional<PartialRejection> create(
            CodecRegistry registry, ByteBuffer request, Function<Entity, KafkaError> policy, boolean limitsSize) {
        ByteBuffer frame = request.slice();
        RequestId id = RequestId.peek(frame);
        MessagePlan plan = MessagePlan.of(registry.request(id.apiKey()), id.apiVersion());
        FrameCursor in = plan.openFrame(frame);
        int start = in.position();
        Denials denials = new Denials(in, policy);
        new EntityWalk(plan, in, RequestContext.NONE, denials).run();
        int end = in.position();
        FieldPlan releasing = plan.body().field(RELEASED_PARTITIONS.getOrDefault(id.apiKey(), ""));
        FrameCursor released = plan.body().find(in, start, releasing);
        if (releasing != null && released != null) {
            int from = released.position();
            releasing.skip(released);
            denials.allow(from, released.position());
        }
        if (denials.first(start, end) == null) {
            return Optional.empty();
        }
        try {
            // Without the bytes after the body, which brokers ignore.
            return Optional.of(
                    split(registry, frame, new FrameCursor(frame.slice(0, end)).at(start), denials, limitsSize));
        } catch (ErrorWriter.TooLargeException e) {
            return Optional.of(new PartialRejection(null, null));
        }
    }

    private static PartialRejection split(
            CodecRegistry registry, ByteBuffer frame, FrameCursor body, Denials denials, boolean limitsSize) {
        RequestId id = RequestId.peek(frame);
        MessagePlan plan = MessagePlan.of(registry.request(id.apiKey()), id.apiVersion());
        MessagePlan response = MessagePlan.of(registry.response(id.apiKey()), id.apiVersion());
        SplitPlan arrays = SplitPlan.of(plan, response);
        RequestSplitter splitter = new RequestSplitter(body, denials, limitsSize);
        ErrorResponses errors =
                limitsSize ? new ErrorResponses(registry) : new ErrorResponses(registry).withoutSizeLimit();
        KafkaError error = splitter.errorOf(arrays, body.position(), body.position() + body.remaining());
        if (error != null) {
            return whole(errors, frame, error);
        }
        FrameCursor epoch = id.apiKey() == ApiKeys.FETCH ? field(plan, body, SESSION_EPOCH) : null;
        // In a session the client would never name the rejected partitions again, and the broker never return them.
        if (epoch != null && epoch.readInt32() > 0) {
            return whole(errors, frame, KafkaError.INVALID_FETCH_SESSION_EPOCH);
        }
        SplitStruct split = splitter.split(arrays, body.position());
        if (epoch != null) {
            splitter.splices().replaceInt(epoch.position() - Integer.BYTES, epoch.position(), FINAL_EPOCH);
        }
        ResponseMerger merger = new ResponseMerger(response, split, splitter.errors());
        if (!ALWAYS_FORWARDED.contains(id.apiKey()) && split.isEmptied()) {
            FrameCursor acks = id.apiKey() == ApiKeys.PRODUCE ? field(plan, body, "Acks") : null;
            return new PartialRejection(
                    null, acks != null && acks.readInt16() == 0 ? null : merger.errorsOnly(id.correlationId()));
        }
        ByteBuffer request = splitter.splices().copy(body);
        if (id.apiKey() == ApiKeys.ADD_PARTITIONS_TO_TXN && id.apiVersion() <= LAST_PRODUCER_VERSION) {
            // After any error a producer assumes that nothing was added, and would never end the transaction.
            Optional<ByteBuffer> others =
                    whole(errors, request, KafkaError.OPERATION_NOT_ATTEMPTED).response();
            return new PartialRejection(
                    null, others.map(merger::merge).orElseGet(() -> merger.errorsOnly(id.correlationId())));
        }
        return new PartialRejection(new Forwarding(request, merger), null);
    }

    private static @Nullable FrameCursor field(MessagePlan plan, FrameCursor body, String name) {
        return plan.body().find(body, body.position(), plan.body().field(name));
    }

    private static PartialRejection whole(ErrorResponses errors, ByteBuffer frame, KafkaError error) {
        return new PartialRejection(null, errors.createFrame(frame, error).orElse(null));
    }

    /** Returns the request without the rejected elements; empty if nothing is left to forward. */
    public Optional<ByteBuffer> remainingRequest() {
        return Optional.ofNullable(forwarding).map(each -> each.request().duplicate());
    }

    /**
     * Returns the response for the client if there is no {@linkplain #remainingRequest remaining request}.
     *
     * @return empty if there is a remaining request, or if no response can carry the error, as with {@code acks=0}, or
     *     the errors exceed the limit of {@link #ofLimited}. Close the connection in those cases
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
        return forwarding.merger().merge(response);
    }
}

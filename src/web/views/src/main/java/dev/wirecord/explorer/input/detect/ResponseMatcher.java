package dev.wirecord.explorer.input.detect;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explain.NodeKind;
import dev.wirecord.explorer.input.MessageSequence;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.input.detect.PendingRequests.Request;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Matches the frames of one connection with the requests before them, also if a response is malformed. A method that
 * returns a response advances the channel past it.
 *
 * <p>A corrected size prefix counts only if the input ends there or another frame starts.
 *
 * <p>If several requests have the correlation id of a frame, it belongs to the oldest one that it fits. A well-formed
 * response to Produce with {@code acks=0} is reported, but leaves the exit code at 0.
 */
public final class ResponseMatcher {

    private static final int PREFIX = Integer.BYTES;

    /** Each search for a frame's real end reads the rest of the input, so their total is limited. */
    private static final long MAX_SEARCHED_BYTES = 1 << 28;

    private final CodecRegistry registry;
    private final MessageSequence.Explainers explainers;
    private final PendingRequests pending = new PendingRequests();
    private long searchedBytes;

    public ResponseMatcher(CodecRegistry registry, MessageSequence.Explainers explainers) {
        this.registry = registry;
        this.explainers = explainers;
    }

    /** Registers a valid request. */
    public void addRequest(byte[] frame, MessageTree request) {
        pending.add(frame, request);
    }

    /** Returns whether the channel's next frame has the correlation id of a pending request. */
    public boolean hasPendingId(ByteChannel channel) {
        return requestAt(channel, PREFIX).isPresent();
    }

    /**
     * Reads the next frame as a response if it has the correlation id of a pending request.
     *
     * @param asRequest the same frame, explained as a request
     */
    public Optional<Recognition> byCorrelationId(ByteChannel channel, byte[] frame, MessageTree asRequest) {
        Request request = requestAt(channel, PREFIX)
                .map(oldest -> bestMatch(oldest, frame))
                .orElse(null);
        if (request == null) {
            return Optional.empty();
        }
        ResponseType type = type(request);
        MessageTree tree = type.explain(frame);
        if (isRequest(asRequest, tree, request)) {
            return Optional.empty();
        }
        boolean isFramed = frame.length >= 2 * PREFIX && ResponseType.hasCorrectSize(frame);
        if (!tree.isSound() && !(isFramed && isFrameStart(channel, frame.length, request))) {
            Optional<Recognition> resized =
                    resize(channel, request, SizePrefixFault::wrong).or(() -> withoutSizePrefix(channel));
            if (resized.isPresent()) {
                return resized;
            }
        }
        if (!isFramed) {
            return Optional.empty();
        }
        pending.remove(request);
        channel.skip(frame.length);
        return Optional.of(tree.isSound() ? type.recognition(tree, List.of()) : type.recognize(frame));
    }

    /** Returns the first of the requests with one correlation id for which the frame is valid, or else the oldest. */
    private Request bestMatch(Request oldest, byte[] frame) {
        List<Request> sameId = pending.findAll(oldest.id.correlationId());
        if (sameId.size() > 1) {
            for (Request request : sameId) {
                ResponseType type = type(request);
                if (type.exists() && type.explain(frame).isSound()) {
                    return request;
                }
            }
        }
        return oldest;
    }

    /**
     * Explains bytes without a usable size prefix, such as a truncated frame, if they have the correlation id of a
     * pending request. The caller has found their end.
     */
    public Optional<Recognition> unframed(byte[] bytes, MessageTree asRequest) {
        Optional<Request> request = requestAt(ByteChannel.of(bytes), PREFIX)
                .filter(found -> !isRequest(asRequest, type(found).explain(bytes), found));
        request.ifPresent(pending::remove);
        return request.map(found -> type(found).recognize(bytes));
    }

    /** Reads the next bytes as a response if they start with the correlation id of a pending request, and fit it. */
    public Optional<Recognition> withoutSizePrefix(ByteChannel channel) {
        return requestAt(channel, 0).flatMap(request -> resize(channel, request, SizePrefixFault::missing));
    }

    /**
     * Reads the next frame as the response to a pending request that it fits, although its correlation id differs.
     *
     * @param isIdentified whether the bytes alone identify the response's API
     */
    public Optional<Recognition> withWrongCorrelationId(ByteChannel channel, byte[] frame, boolean isIdentified) {
        for (Request request : pending.candidates()) {
            ResponseType type = type(request);
            MessageTree tree = type.exists() ? type.explain(frame) : null;
            if (tree != null && tree.isSound()) {
                int id = BigEndian.getInt(frame, PREFIX);
                // Input that starts in mid-connection has valid responses to earlier requests.
                boolean mayBeEarlier = id < request.id.correlationId();
                String advice = type.subject() + " seems to have the wrong correlation id " + id
                        + ": the frame fits that request, and no pending request has this id."
                        + (mayBeEarlier ? " It may also respond to a request before the start of the input." : "");
                Recognition found = type.recognition(tree, List.of());
                pending.removeCandidate(request);
                channel.skip(frame.length);
                return Optional.of(new Recognition(found.name(), tree, found.advice(), !(mayBeEarlier && isIdentified))
                        .advised(advice));
            }
        }
        return Optional.empty();
    }

    /**
     * Decides between both readings of a frame. A request has its API key and version where a response has its
     * correlation id, so Produce v7 looks like the response with id 7.
     */
    private static boolean isRequest(MessageTree asRequest, MessageTree asResponse, Request earlier) {
        String clientId = PendingRequests.clientId(asRequest);
        boolean isSameClient = clientId.equals(earlier.clientId);
        if (!asRequest.isSound()) {
            return isSameClient && !clientId.isEmpty() && !asResponse.isSound();
        }
        // A response of mostly zeros is also a valid Produce request without a readable client id and topics.
        boolean hasContent = (!clientId.isEmpty() && clientId.chars().noneMatch(Character::isISOControl))
                || asRequest.root().walk().anyMatch(node -> node.kind() == NodeKind.ELEMENT);
        return asResponse.isSound() ? isSameClient && hasContent : isSameClient || hasContent;
    }

    private Optional<Recognition> resize(
            ByteChannel channel, Request request, BiFunction<ResponseType, byte[], Optional<SizePrefixFault>> reader) {
        if (searchedBytes > MAX_SEARCHED_BYTES) {
            return Optional.empty();
        }
        searchedBytes += channel.remaining();
        Optional<SizePrefixFault> fault = reader.apply(type(request), channel.rest())
                .filter(found -> isFrameStart(channel, found.length(), request)
                        || isOtherResponse(channel, found.length(), request)
                        || isOtherResponse(channel, found.length() + PREFIX, request));
        fault.ifPresent(found -> {
            pending.remove(request);
            channel.skip(found.length());
        });
        return fault.map(SizePrefixFault::response);
    }

    /** Returns whether the input ends at an offset, or a valid request or the response to another request starts there. */
    private boolean isFrameStart(ByteChannel channel, int offset, Request current) {
        int left = channel.remaining() - offset;
        if (left < 2 * PREFIX) {
            return left == 0;
        }
        int size = channel.intAt(offset);
        return size >= PREFIX
                && size <= left - PREFIX
                && (isOtherResponse(channel, offset + PREFIX, current)
                        || isValidRequest(channel.peek(offset, PREFIX + size)));
    }

    private boolean isValidRequest(byte[] frame) {
        CodecRegistry known = OlderKafka.withRequest(registry, frame, 0).orElse(registry);
        return explainers
                .of(known, frame.length)
                .request(ByteBuffer.wrap(frame))
                .isSound();
    }

    private boolean isOtherResponse(ByteChannel channel, int idOffset, Request current) {
        return requestAt(channel, idOffset)
                .filter(found -> !found.equals(current))
                .isPresent();
    }

    private Optional<Request> requestAt(ByteChannel channel, int idOffset) {
        return channel.remaining() - idOffset < Integer.BYTES
                ? Optional.empty()
                : pending.find(channel.intAt(idOffset))
                        .filter(request -> type(request).exists());
    }

    private ResponseType type(Request request) {
        return new ResponseType(registry, explainers, request.id, request.expectsResponse);
    }
}

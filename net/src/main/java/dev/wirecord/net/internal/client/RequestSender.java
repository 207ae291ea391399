package dev.wirecord.net.internal.client;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestHeader;
import dev.wirecord.io.ReadProfile;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Makes frames of requests, and responses of the frames that answer them. */
public final class RequestSender {

    /** A way for requests to the broker. */
    public interface Sender {
        <R> CompletableFuture<R> send(Call<R> call, ByteBuffer frame);
    }

    private static final int SIZE_AT = 0;
    private static final int RESPONSE_CORRELATION_AT = SIZE_AT + Integer.BYTES;
    private static final int REQUEST_CORRELATION_AT = RESPONSE_CORRELATION_AT + 2 * Short.BYTES;

    private final InFlightRequests pipeline;
    private final Sender sender;
    private final CodecRegistry registry;
    private final Frames frames;
    private final String clientId;
    private final SpinWait pace = new SpinWait();

    public RequestSender(InFlightRequests pipeline, CodecRegistry registry, String clientId) {
        this(pipeline, pipeline::send, registry, clientId);
    }

    public RequestSender(InFlightRequests pipeline, Sender sender, CodecRegistry registry, String clientId) {
        this.pipeline = pipeline;
        this.sender = sender;
        this.registry = registry;
        this.frames = new Frames(registry, ReadProfile.KAFKA, InFlightRequests.LIMITS);
        this.clientId = clientId;
    }

    /**
     * Sends a request.
     *
     * @param responseType the record that the registry has for the response
     * @throws dev.wirecord.error.KafkaCodecException when the request cannot be written
     */
    public <R> CompletableFuture<R> call(Object request, Class<R> responseType, int version) {
        MessageCodec<?> codec = registry.codec(request.getClass());
        int apiKey = codec.apiKey();
        RequestHeader header = new RequestHeader(apiKey, version, pipeline.nextCorrelationId(), clientId);
        ByteBuffer frame = ByteBuffer.wrap(frames.encodeRequest(header, request));
        Call<R> call = new Call<>(
                codec.name(),
                pace,
                answer -> responseType.cast(
                        frames.decodeResponse(answer, apiKey, version).body()));
        return sender.send(call, frame);
    }

    /**
     * Sends a request that is a frame already.
     *
     * @throws MalformedMessageException when it is none, which would end the connection for all others
     */
    public CompletableFuture<ByteBuffer> call(ByteBuffer request) {
        RequestId id = RequestId.peek(request);
        ByteBuffer frame = ByteBuffer.allocate(request.remaining())
                .put(request.duplicate())
                .flip();
        int size = frame.getInt(SIZE_AT);
        if (size != frame.remaining() - Integer.BYTES) {
            throw new MalformedMessageException("a frame that says it has " + size + " bytes", 0, frame.remaining());
        }
        frame.putInt(REQUEST_CORRELATION_AT, pipeline.nextCorrelationId());
        String name = registry.api(id.apiKey()).map(Api::name).orElse("API key " + id.apiKey());
        return sender.send(
                new Call<>(name, pace, answer -> answer.putInt(RESPONSE_CORRELATION_AT, id.correlationId())), frame);
    }
}

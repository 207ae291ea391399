package dev.wirecord.netty;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.RequestFrame;
import dev.wirecord.frame.ResponseFrame;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.MessageToMessageEncoder;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes an outbound {@link RequestFrame} or {@link ResponseFrame}, with its size prefix. Other messages pass unchanged.
 * Thread-safe, so channels can share one instance.
 *
 * <p>Large {@code records} and {@code bytes} fields in direct buffers are not copied. Keep their memory valid and unmodified
 * until the write's future completes.
 */
@ChannelHandler.Sharable
public final class KafkaFrameEncoder extends MessageToMessageEncoder<Object> {

    private final CodecRegistry registry;
    private final Frames frames;

    /** Creates an encoder for the messages in {@code registry}. */
    public KafkaFrameEncoder(CodecRegistry registry) {
        super(Object.class);
        this.registry = registry;
        this.frames = new Frames(registry);
    }

    @Override
    public boolean acceptOutboundMessage(Object message) {
        return message instanceof RequestFrame || message instanceof ResponseFrame;
    }

    @Override
    protected void encode(ChannelHandlerContext ctx, Object message, List<Object> out) {
        out.add(FrameBuffers.wrap(ctx.alloc(), segments(message), () -> {}));
    }

    private ByteBuffer[] segments(Object message) {
        if (message instanceof RequestFrame<?> request) {
            return frames.gatherRequest(request.header(), request.body());
        }
        ResponseFrame<?> response = (ResponseFrame<?>) message;
        int apiKey = registry.codec(response.body().getClass()).apiKey();
        return frames.gatherResponse(apiKey, response.version(), response.header(), response.body());
    }
}

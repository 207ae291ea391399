package dev.wirecord.netty;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.kafka.ApiVersionsRequest;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.kafka.ApiVersionsResponseBuilder;
import dev.wirecord.kafka.ApiVersionsResponse_ApiVersionBuilder;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.kafka.MetadataResponseBuilder;
import dev.wirecord.net.filter.Request;
import dev.wirecord.net.filter.Response;
import dev.wirecord.net.internal.limits.ThrottledLog;
import dev.wirecord.net.internal.relay.SessionProof;
import dev.wirecord.schema.Versions;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Responds to the requests that leave the last filter of a service, whose pipeline has no relay or other handler for them. */
final class NoUpstream {

    /** Kafka's own codecs, because the chain's registry may have another record for ApiVersions. */
    private static final CodecRegistry CATALOG = CodecRegistry.of(new KafkaCodecs());

    private static final Frames FRAMES = new Frames(CATALOG);
    private static final ThrottledLog LOG = new ThrottledLog(KafkaFilterHandler.class, Duration.ofMinutes(1));

    private NoUpstream() {}

    /** Returns whether Netty would discard a frame that a handler passes on. */
    static boolean appliesTo(ChannelHandlerContext ctx) {
        if (ctx.channel() instanceof EmbeddedChannel) {
            // It queues such frames for a test that plays the broker.
            return false;
        }
        boolean isLater = false;
        for (Map.Entry<String, ChannelHandler> entry : ctx.pipeline()) {
            if (isLater && readsMessages(entry.getValue())) {
                return false;
            }
            isLater |= entry.getKey().equals(ctx.name());
        }
        return true;
    }

    private static boolean readsMessages(ChannelHandler handler) {
        try {
            return handler instanceof ChannelInboundHandler
                    && handler.getClass()
                                    .getMethod("channelRead", ChannelHandlerContext.class, Object.class)
                                    .getDeclaringClass()
                            != ChannelInboundHandlerAdapter.class;
        } catch (NoSuchMethodException | LinkageError e) {
            // Reflection is unavailable, as in a native image, or another method of the class names a missing type.
            return true;
        }
    }

    /**
     * Offers only ApiVersions, to which the filters add their APIs, and closes at any other request, as a broker does. The
     * exception is a gateway's session check, which the filters have let through.
     */
    static Response respond(Request request) {
        if (SessionProof.UNADVERTISED.matches(request.correlationId(), request.buffers()[0])) {
            return respond(request, new MetadataResponseBuilder().build());
        }
        if (request.apiKey() != ApiKeys.API_VERSIONS) {
            LOG.log(
                    Level.INFO,
                    "unserved " + request.apiKey(),
                    () -> "Closing a connection: no filter serves " + request + ", and the pipeline has no relay",
                    null);
            return Response.disconnect();
        }
        Versions versions = CATALOG.codec(ApiVersionsRequest.class).versions();
        ApiVersionsResponse offer = new ApiVersionsResponseBuilder()
                .apiKeys(List.of(new ApiVersionsResponse_ApiVersionBuilder()
                        .apiKey((short) ApiKeys.API_VERSIONS)
                        .minVersion((short) versions.lowest())
                        .maxVersion((short) versions.highest())
                        .build()))
                .build();
        return respond(request, offer);
    }

    private static Response respond(Request request, Object body) {
        return request.responseFrom(ByteBuffer.wrap(FRAMES.encodeResponse(
                request.apiKey(), request.apiVersion(), new ResponseHeader(request.correlationId()), body)));
    }
}

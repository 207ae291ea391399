package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.Request;
import dev.wirecord.net.internal.dispatch.Response;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.StreamedFrame;
import dev.wirecord.schema.MessageType;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;

/** Keeps clients behind the proxy, by rewriting broker addresses and offered versions. All else passes undecoded. Thread-safe. */
public final class ResponseRewriter {
    /** The largest streamed response that is kept for the exchange log. */
    private static final int MAX_KEPT_BYTES = 1 << 20;

    private final Dispatcher dispatcher;
    private final CodecRegistry registry;
    private final BrokerAddresses addresses;

    public ResponseRewriter(Dispatcher dispatcher, ProxiedCluster cluster) {
        this.dispatcher = dispatcher;
        this.registry = dispatcher.registry();
        this.addresses = new BrokerAddresses(registry, cluster::replace);
    }

    /** Returns the response for the client, which is the broker's own if nothing changes or it cannot be decoded. */
    Response rewrite(Request request, ByteBuffer frame) {
        try {
            return request.id().apiKey() == ApiKeys.API_VERSIONS
                    ? narrow(request, frame)
                    : new Response.Frame(addresses.replace(request.exchange(), frame));
        } catch (KafkaCodecException e) {
            dispatcher.countUndecoded(request, e);
            return new Response.Frame(frame);
        }
    }

    /** Hides the versions that the registry lacks, of the APIs that have to be decoded here. */
    private Response narrow(Request request, ByteBuffer frame) {
        ApiVersionsResponse offer = (ApiVersionsResponse)
                request.exchange().response(Catalog.FRAMES, frame).body();
        Set<Integer> ruled = dispatcher.apisWithRules();
        return ResponseFactory.builtIn(
                request,
                VersionLimits.lower(
                        offer,
                        apiKey -> BrokerAddresses.areIn(apiKey) || ruled.contains(apiKey),
                        apiKey -> registry.entry(MessageType.REQUEST, apiKey)
                                .versions()
                                .highest()));
    }

    /** Returns whether a response can be forwarded before its end has arrived. */
    boolean canStream(Request request) {
        int apiKey = request.id().apiKey();
        boolean isRewritten =
                apiKey == ApiKeys.API_VERSIONS || (apiKey != ApiKeys.FETCH && BrokerAddresses.areIn(apiKey));
        return !isRewritten
                && !request.needsWholeResponse()
                && !dispatcher.log().hasListeners();
    }

    /** Returns the current frame as a response that reads it from the broker while it is written. */
    Response.Streamed stream(Request request, FrameInput frames) {
        return client -> {
            int size = Integer.BYTES + frames.size();
            ByteBuffer copy = size <= MAX_KEPT_BYTES ? ByteBuffer.allocate(size) : null;
            StreamedFrame frame = frames.passTo(client, copy);
            if (request.id().apiKey() == ApiKeys.FETCH) {
                try {
                    StreamedFetch.pass(
                            registry.response(ApiKeys.FETCH).schema(),
                            request.id().apiVersion(),
                            frame);
                } catch (KafkaCodecException e) {
                    dispatcher.countUndecoded(request, e);
                }
            }
            frame.end();
            return Optional.ofNullable(copy).map(ByteBuffer::flip);
        };
    }
}

package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddress;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.Catalog;
import dev.wirecord.net.internal.dispatch.Dispatcher;
import dev.wirecord.net.internal.dispatch.PipelineRequest;
import dev.wirecord.net.internal.dispatch.PipelineResponse;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.StreamedFrame;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps clients behind the proxy, by rewriting broker addresses and offered versions. All else passes undecoded. Thread-safe. */
final class ResponseRewriter {
    /** The largest streamed response that is kept for the exchange log. */
    private static final int MAX_KEPT_BYTES = 1 << 20;

    private final Dispatcher dispatcher;
    private final ProxiedCluster cluster;
    private final ClusterDiscovery discovery;
    private final ProxyVersions versions;

    ResponseRewriter(
            Dispatcher dispatcher, ProxiedCluster cluster, ClusterDiscovery discovery, ProxyVersions versions) {
        this.dispatcher = dispatcher;
        this.cluster = cluster;
        this.discovery = discovery;
        this.versions = versions;
    }

    /** Returns the response for the client, which is the broker's own if nothing changes or it cannot be decoded. */
    PipelineResponse rewrite(PipelineRequest request, ByteBuffer frame) {
        boolean isOffer = request.id().apiKey() == ApiKeys.API_VERSIONS;
        // Outside the try, so that a rule for a record that the registry lacks is reported.
        Set<Integer> apisWithRules = isOffer ? dispatcher.apisWithRules() : Set.of();
        try {
            return isOffer
                    ? narrow(request, frame, apisWithRules)
                    : new PipelineResponse.Frame(replaceAddresses(request.exchange(), frame));
        } catch (KafkaCodecException e) {
            dispatcher.countUndecoded(request, e);
            return new PipelineResponse.Frame(frame);
        }
    }

    private ByteBuffer replaceAddresses(Exchange exchange, ByteBuffer frame) {
        List<BrokerAddress> unknown = new ArrayList<>();
        BrokerAddresses known = new BrokerAddresses(dispatcher.guards().forAddresses(exchange.id()), broker -> {
            if (cluster.hasPort(broker)) {
                return cluster.replace(broker);
            }
            unknown.add(broker);
            return broker;
        });
        ByteBuffer replaced = known.replace(exchange, frame);
        if (unknown.isEmpty()) {
            return replaced;
        }
        discovery.await();
        cluster.addAll(unknown, Set.of());
        return known.replace(exchange, frame);
    }

    private PipelineResponse narrow(PipelineRequest request, ByteBuffer frame, Set<Integer> apisWithRules) {
        ApiVersionsResponse offer = (ApiVersionsResponse)
                request.exchange().response(Catalog.FRAMES, frame).body();
        return ResponseFactory.builtIn(request, versions.narrow(offer, apisWithRules));
    }

    /** Returns whether a response can be forwarded before its end has arrived. */
    boolean canStream(PipelineRequest request) {
        int apiKey = request.id().apiKey();
        boolean isRewritten =
                apiKey == ApiKeys.API_VERSIONS || (apiKey != ApiKeys.FETCH && BrokerAddresses.areIn(apiKey));
        return !isRewritten
                && !request.needsWholeResponse()
                && !dispatcher.log().hasListeners();
    }

    /** Streams the current frame, and returns a copy if it is small enough to keep. */
    Optional<ByteBuffer> stream(PipelineRequest request, FrameInput frames, OutputStream client) throws IOException {
        int size = Integer.BYTES + frames.size();
        ByteBuffer copy = size <= MAX_KEPT_BYTES && dispatcher.log().keepsHistory() ? ByteBuffer.allocate(size) : null;
        // Before the first byte, because this refuses a record in which the addresses cannot be found.
        CodecRegistry schemas = dispatcher.guards().forAddresses(request.id());
        StreamedFrame frame = frames.passTo(client, copy);
        if (request.id().apiKey() == ApiKeys.FETCH) {
            try {
                StreamedFetch.pass(
                        schemas.response(ApiKeys.FETCH).schema(), request.id().apiVersion(), frame);
            } catch (KafkaCodecException e) {
                dispatcher.countUndecoded(request, e);
            }
        }
        frame.end();
        return Optional.ofNullable(copy).map(ByteBuffer::flip);
    }
}

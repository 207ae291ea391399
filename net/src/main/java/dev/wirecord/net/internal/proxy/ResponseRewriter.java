package dev.wirecord.net.internal.proxy;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.ApiKeys;
import dev.wirecord.conversation.BrokerAddresses;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.frame.ResponseFrame;
import dev.wirecord.kafka.ApiVersionsResponse;
import dev.wirecord.net.internal.dispatch.ResponseFactory;
import dev.wirecord.net.internal.transport.FrameInput;
import dev.wirecord.net.internal.transport.StreamedFrame;
import dev.wirecord.net.rule.Action;
import dev.wirecord.schema.MessageType;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a client gets to see of a broker's answers. It decodes only what a rule or an address asks for: what it does not
 * know passes.
 */
public final class ResponseRewriter {

    private static final Logger LOG = System.getLogger(ResponseRewriter.class.getName());

    /** The largest answer that is kept when it passes while it arrives. */
    private static final int MOST_KEPT = 1 << 20;

    private final CodecRegistry registry;
    private final ResponseFactory answers;
    private final BrokerAddresses addresses;
    private final AtomicLong undecoded = new AtomicLong();

    public ResponseRewriter(CodecRegistry registry, ResponseFactory answers, BrokerAddresses addresses) {
        this.registry = registry;
        this.answers = answers;
        this.addresses = addresses;
    }

    /** How many requests and answers have passed as bytes because they cannot be decoded. */
    public long undecoded() {
        return undecoded.get();
    }

    /** Notes a request or an answer that passes as bytes because it cannot be decoded. */
    void countUndecoded(Exchange exchange, @Nullable KafkaCodecException reason) {
        undecoded.incrementAndGet();
        LOG.log(Level.DEBUG, exchange + " passed without being decoded", reason);
    }

    /** Whether the registry has an API in that version. */
    boolean knows(RequestId id) {
        return registry.api(id.apiKey())
                .flatMap(Api::request)
                .filter(request -> request.versions().contains(id.apiVersion()))
                .isPresent();
    }

    /**
     * The frame for the client, which is the broker's own where nothing in it changes, or where it cannot be read. What the rule
     * throws that changes it, this throws.
     */
    public ByteBuffer response(Exchange exchange, ByteBuffer frame, Action<Object, Object> action) {
        boolean isOffer = exchange.id().apiKey() == ApiKeys.API_VERSIONS;
        boolean isConcerned = isOffer
                || action instanceof Action.Change
                || BrokerAddresses.areIn(exchange.id().apiKey());
        // What is not known was counted with its request.
        if (!isConcerned || !knows(exchange.id())) {
            return frame;
        }
        ByteBuffer moved;
        ResponseFrame<?> response;
        try {
            moved = addresses.replace(exchange, frame);
            if (!isOffer && !(action instanceof Action.Change)) {
                return moved;
            }
            response = exchange.response(answers.frames(), moved);
        } catch (KafkaCodecException e) {
            countUndecoded(exchange, e);
            return frame;
        }
        return change(exchange, moved, response, action);
    }

    private ByteBuffer change(
            Exchange exchange, ByteBuffer frame, ResponseFrame<?> response, Action<Object, Object> action) {
        Object body = narrow(response.body());
        if (action instanceof Action.Change<Object, Object> change) {
            body = change.change().apply(answers.request(exchange), body);
        }
        return body == response.body() ? frame : answers.encode(exchange, response.version(), response.header(), body);
    }

    /** Keeps clients from versions of APIs that have to be decoded here and are newer than the registry. */
    private Object narrow(Object response) {
        if (!(response instanceof ApiVersionsResponse versions)) {
            return response;
        }
        Set<Integer> ruled = answers.apis();
        return VersionLimits.lower(
                versions,
                apiKey -> BrokerAddresses.areIn(apiKey) || ruled.contains(apiKey),
                apiKey -> registry.entry(MessageType.REQUEST, apiKey).versions().highest());
    }

    /** Whether an answer that no rule is for can be passed on before its end has arrived. */
    boolean passesWhileArriving(Exchange exchange) {
        int apiKey = exchange.id().apiKey();
        return exchange.isToken()
                || apiKey == ApiKeys.FETCH
                || (apiKey != ApiKeys.API_VERSIONS && !BrokerAddresses.areIn(apiKey));
    }

    /**
     * Passes such an answer on.
     *
     * @return a copy; empty for a large one
     */
    public Optional<ByteBuffer> pass(Exchange exchange, FrameInput frames, OutputStream client) throws IOException {
        int size = Integer.BYTES + frames.size();
        ByteBuffer copy = size <= MOST_KEPT ? ByteBuffer.allocate(size) : null;
        StreamedFrame frame = frames.passTo(client, copy);
        if (exchange.id().apiKey() == ApiKeys.FETCH) {
            try {
                StreamedFetch.pass(
                        registry.response(ApiKeys.FETCH).schema(), exchange.id().apiVersion(), frame);
            } catch (KafkaCodecException e) {
                countUndecoded(exchange, e);
            }
        }
        frame.end();
        return Optional.ofNullable(copy).map(ByteBuffer::flip);
    }
}

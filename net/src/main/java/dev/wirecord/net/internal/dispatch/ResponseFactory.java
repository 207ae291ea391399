package dev.wirecord.net.internal.dispatch;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.conversation.ErrorResponses;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.KafkaError;
import dev.wirecord.error.InvalidValueException;
import dev.wirecord.frame.Frames;
import dev.wirecord.frame.ResponseHeader;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.net.rule.Decision;
import dev.wirecord.net.rule.Rules;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads requests, asks the rules about them, and makes the frames of answers. */
public final class ResponseFactory {

    /** Brokers refuse larger requests on their own; how large an answer may be is for the client to say. */
    public static final ReadLimits LIMITS = ReadLimits.DEFAULT.withMaxFrameBytes(1 << 30);

    private static final Logger LOG = System.getLogger(ResponseFactory.class.getName());

    private final CodecRegistry registry;
    private final Rules rules;
    private final Frames frames;
    private final ErrorResponses errors;

    public ResponseFactory(CodecRegistry registry, Rules rules) {
        this.registry = registry;
        this.rules = rules;
        this.frames = new Frames(registry, ReadProfile.KAFKA, LIMITS);
        this.errors = new ErrorResponses(registry);
    }

    public Frames frames() {
        return frames;
    }

    /** The request's record. */
    public Object request(Exchange exchange) {
        return exchange.request(frames).body();
    }

    /** What the rules say about a request, the newest first. One that no rule is for is not decoded. */
    public Iterator<Decision<Object, Object>> decide(Exchange exchange) {
        boolean isConcerned =
                !exchange.isToken() && apis().contains(exchange.id().apiKey());
        return isConcerned ? rules.decide(request(exchange)) : Collections.emptyIterator();
    }

    /** The keys of the APIs with rules: asked again for each request, as rules come and go. */
    public Set<Integer> apis() {
        return apis(registry, rules.types());
    }

    /** The keys of the APIs that requests are of. */
    public static Set<Integer> apis(CodecRegistry registry, Set<Class<?>> requests) {
        return requests.isEmpty()
                ? Set.of()
                : requests.stream()
                        .map(registry::codec)
                        .map(MessageCodec::apiKey)
                        .collect(Collectors.toSet());
    }

    /** The frame of a response, in the version of the request. */
    public ByteBuffer encode(Exchange exchange, Object response) {
        return encode(
                exchange,
                exchange.id().apiVersion(),
                new ResponseHeader(exchange.id().correlationId()),
                response);
    }

    /** The frame of a response. */
    public ByteBuffer encode(Exchange exchange, int version, ResponseHeader header, Object response) {
        return ByteBuffer.wrap(frames.encodeResponse(exchange.id().apiKey(), version, header, response));
    }

    /** The response that tells a client of an error, or nothing where none can carry it. */
    public Optional<Object> error(Exchange exchange, Object request, KafkaError error) {
        try {
            return errors.create(request, exchange.id().apiVersion(), error);
        } catch (InvalidValueException e) {
            LOG.log(
                    Level.WARNING,
                    "cannot respond to " + exchange + " with " + error + ", so its connection is closed",
                    e);
            return Optional.empty();
        }
    }

    /** The frame of such a response. */
    public Optional<ByteBuffer> fail(Exchange exchange, KafkaError error) {
        return error(exchange, request(exchange), error).map(response -> encode(exchange, response));
    }

    /** The same response with an error in it, where it has a place for one. */
    public Object mark(Exchange exchange, Object response, KafkaError error) {
        return errors.mark(response, exchange.id().apiVersion(), error).orElse(response);
    }
}

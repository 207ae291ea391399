package dev.wirecord.explorer.input;

import static java.util.Objects.requireNonNull;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.Conversation;
import dev.wirecord.conversation.Exchange;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.error.MalformedMessageException;
import dev.wirecord.explain.Explainer;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.detect.ByteChannel;
import dev.wirecord.explorer.input.detect.CutRequest;
import dev.wirecord.explorer.input.detect.ResponseFinder;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Explains consecutive frames while they are valid. A response is identified by its request if that is in the input.
 * Explained frames are not retained, because there may be many.
 */
public final class MessageSequence implements Iterator<Recognition> {

    /** Has the explainer for a message of some size. */
    public interface Explainers {

        /** The explainer for messages of a registry. */
        Explainer of(CodecRegistry registry, int size);
    }

    /** What there is to say of a message that only an older Kafka has. */
    public static final String OLDER =
            "Kafka 4 no longer has this version: the schema is that of Kafka " + OlderKafka.RELEASE + ".";

    /** How many packets of a message may be there without its beginning. */
    private static final int MAX_PIECES = 1000;

    private final CodecRegistry registry;
    private final Explainers explainers;

    /** What is left of each side, the one first whose next frame was over first. */
    private final Queue<ByteChannel> channels = new PriorityQueue<>(Comparator.comparingInt(ByteChannel::order));

    private final Map<Integer, Conversation> conversations = new HashMap<>();
    private final ResponseFinder responses;

    /** Explains what was given by the messages of a registry. */
    public MessageSequence(CodecRegistry registry, Explainers explainers, GivenBytes given) {
        this.registry = registry;
        this.explainers = explainers;
        this.responses = new ResponseFinder(registry);
        boolean isSaid = false;
        for (Piece piece : given.pieces()) {
            isSaid |= piece.speaker() != Speaker.UNKNOWN;
        }
        if (!isSaid) {
            channels.add(ByteChannel.of(given.bytes()));
            return;
        }
        Map<Object, ByteChannel> sides = new LinkedHashMap<>();
        int order = 0;
        for (Piece piece : given.pieces()) {
            // What says itself which request it answers is a whole frame, and has no others before or behind it.
            Object side = piece.answered() == null ? List.of(piece.connection(), piece.speaker()) : order;
            sides.computeIfAbsent(side, any -> new ByteChannel(piece)).add(piece, order++);
        }
        channels.addAll(sides.values());
    }

    @Override
    public boolean hasNext() {
        return !channels.isEmpty();
    }

    @Override
    public Recognition next() {
        ByteChannel first = channels.remove();
        Recognition found = next(first);
        if (!first.isOver()) {
            channels.add(first);
        }
        return found;
    }

    private Recognition next(ByteChannel channel) {
        byte[] frame = channel.frame();
        Optional<Recognition> known = frame(channel, frame);
        if (known.isPresent()) {
            channel.skip(frame.length);
            return known.get();
        }
        if (findsBeginning(channel)) {
            return new Recognition(
                    "the end of a message",
                    null,
                    List.of("Its beginning is missing, as when a dump starts in mid-connection."));
        }
        // What is behind bytes that are no frame cannot be told.
        byte[] rest = channel.rest();
        channel.skip(rest.length);
        return unframed(rest);
    }

    /**
     * Goes to the next piece that begins with a sound request or an answer to one, as most packets do that begin a message. Without one
     * the channel stays where it is.
     */
    private boolean findsBeginning(ByteChannel channel) {
        int before = channel.position();
        for (int tries = 0; tries < MAX_PIECES && channel.skipPiece(); tries++) {
            byte[] frame = channel.frame();
            MessageTree request = explainers.of(registry, frame.length).request(ByteBuffer.wrap(frame));
            if (request.isSound() || isAnswer(channel, frame)) {
                return true;
            }
        }
        channel.goTo(before);
        return false;
    }

    private boolean isAnswer(ByteChannel channel, byte[] frame) {
        Conversation conversation = requireNonNull(conversations.get(channel.connection()));
        try {
            conversation.response(ByteBuffer.wrap(frame));
            return true;
        } catch (MalformedMessageException e) {
            return false;
        }
    }

    /** What a frame is, if it is sound. */
    private Optional<Recognition> frame(ByteChannel channel, byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        if (channel.answered().isPresent()) {
            return Optional.of(response(channel.answered().get(), bytes));
        }
        Conversation conversation = conversations.computeIfAbsent(channel.connection(), any -> new Conversation());
        Optional<CodecRegistry> older = OlderKafka.withRequest(registry, frame, 0);
        MessageTree request =
                explainers.of(older.orElse(registry), frame.length).request(bytes);
        if (request.isSound()) {
            conversation.request(bytes);
            return Optional.of(said("a request frame", request, older.isPresent()));
        }
        Optional<Recognition> answer = answer(conversation, bytes);
        if (answer.isPresent()) {
            return answer;
        }
        Optional<ForeignBytes> foreign = ForeignBytes.of(frame);
        if (foreign.isEmpty()) {
            return responses.find(frame, explainers);
        }
        boolean isFramed = frame.length > Integer.BYTES && BigEndian.getInt(frame, 0) == frame.length - Integer.BYTES;
        return foreign.filter(any -> isFramed)
                .map(found -> new Recognition(found.name(), null, List.of(found.advice())));
    }

    private static Recognition said(String name, MessageTree tree, boolean isOlder) {
        return new Recognition(name, tree, isOlder ? List.of(OLDER) : List.of());
    }

    /** The answer to a request that came before. */
    private Optional<Recognition> answer(Conversation conversation, ByteBuffer frame) {
        if (conversation.pending() == 0) {
            return Optional.empty();
        }
        Exchange exchange;
        try {
            exchange = conversation.response(frame);
        } catch (MalformedMessageException e) {
            return Optional.empty();
        }
        if (exchange.isToken()) {
            return Optional.empty();
        }
        Recognition response = response(exchange.id(), frame);
        if (!response.isSound()) {
            return Optional.empty();
        }
        conversation.answer(exchange, frame);
        return Optional.of(response);
    }

    private Recognition response(RequestId request, ByteBuffer frame) {
        Optional<CodecRegistry> older = OlderKafka.with(registry, request.apiKey(), request.apiVersion());
        CodecRegistry known = older.orElse(registry);
        MessageTree tree =
                explainers.of(known, frame.remaining()).response(frame, request.apiKey(), request.apiVersion());
        String name = known.api(request.apiKey()).map(Api::name).orElseThrow();
        return said("a response frame of " + name + " v" + tree.version(), tree, older.isPresent());
    }

    private Recognition unframed(byte[] bytes) {
        Optional<CodecRegistry> older = OlderKafka.withRequest(registry, bytes, 0);
        Recognition found = unframed(older.orElse(registry), bytes);
        if (older.isPresent() || found.tree() == null || found.isSound()) {
            return older.isPresent() ? found.advised(OLDER) : found;
        }
        return CutRequest.older(registry, bytes)
                .map(known -> unframed(known, bytes).advised(OLDER))
                .orElse(found);
    }

    private Recognition unframed(CodecRegistry known, byte[] bytes) {
        return new Recognizer(explainers.of(known, bytes.length)).recognize(bytes);
    }
}

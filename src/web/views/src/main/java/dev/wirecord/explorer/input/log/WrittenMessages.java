package dev.wirecord.explorer.input.log;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.explorer.input.GivenBytes;
import dev.wirecord.explorer.input.Piece;
import dev.wirecord.explorer.input.Speaker;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.frame.FrameBytes;
import dev.wirecord.schema.MessageSchema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the frames encoded from messages that were parsed from text. */
final class WrittenMessages {

    private final CodecRegistry registry;
    private final List<Piece> pieces = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();

    WrittenMessages(CodecRegistry registry) {
        this.registry = registry;
    }

    /** The schema of a request, also of an older Kafka. */
    MessageSchema request(RequestId id) {
        return registry(id).request(id.apiKey(), id.apiVersion()).codec().schema();
    }

    /** The schema of a response, also of an older Kafka. */
    MessageSchema response(RequestId id) {
        return registry(id).response(id.apiKey(), id.apiVersion()).codec().schema();
    }

    private CodecRegistry registry(RequestId id) {
        return OlderKafka.with(registry, id.apiKey(), id.apiVersion()).orElse(registry);
    }

    void addRequest(RequestId id, @Nullable String clientId, byte[] body) {
        byte[] frame = FrameBytes.of(request(id), id.apiVersion(), id.correlationId(), clientId, body);
        pieces.add(new Piece(Speaker.ONE, 0, frame));
    }

    void addResponse(RequestId id, byte[] body) {
        byte[] frame = FrameBytes.of(response(id), id.apiVersion(), id.correlationId(), null, body);
        pieces.add(new Piece(Speaker.OTHER, 0, frame, id));
    }

    /** Adds bytes that are there as they were. */
    void add(byte[] bytes) {
        pieces.add(Piece.of(bytes));
    }

    /** Says something of the form, once. */
    void note(String sentence) {
        notes.add(sentence);
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    GivenBytes given(String form) {
        return new GivenBytes(form, pieces, List.copyOf(notes));
    }
}

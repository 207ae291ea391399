package dev.wirecord.explorer.input.detect;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.conversation.RequestId;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.MessageSequence;
import dev.wirecord.explorer.input.Recognition;
import dev.wirecord.explorer.older.OlderKafka;
import dev.wirecord.frame.CancelApi;
import dev.wirecord.io.BigEndian;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The API and version of the response to a request. Explains frames as that response. */
public final class ResponseType {

    private final CodecRegistry registry;
    private final boolean isOlder;
    private final MessageSequence.Explainers explainers;
    private final RequestId request;
    private final boolean isExpected;

    public ResponseType(CodecRegistry current, MessageSequence.Explainers explainers, RequestId request) {
        this(current, explainers, request, true);
    }

    ResponseType(CodecRegistry current, MessageSequence.Explainers explainers, RequestId request, boolean isExpected) {
        Optional<CodecRegistry> older = OlderKafka.with(current, request.apiKey(), request.apiVersion());
        this.registry = older.orElse(CancelApi.registryFor(request.apiKey(), current));
        this.isOlder = older.isPresent();
        this.explainers = explainers;
        this.request = request;
        this.isExpected = isExpected;
    }

    /** Explains a frame as this response, and says what is wrong if it is malformed. */
    public Recognition recognize(byte[] frame) {
        MessageTree tree = explain(frame);
        return recognition(tree, tree.isSound() ? List.of() : new ResponseFaults(this, frame, tree).describe());
    }

    Recognition recognition(MessageTree tree, List<String> advice) {
        Recognition found = new Recognition("a response frame of " + api() + " v" + tree.version(), tree, advice);
        if (!isExpected) {
            found = found.advised(
                    subject() + " is unexpected: the request has acks=0, so the server must not respond.");
        }
        return isOlder ? found.advised(MessageSequence.OLDER) : found;
    }

    /** Returns whether the registry has this response; a custom API may declare only its request. */
    boolean exists() {
        return registry.api(request.apiKey())
                .flatMap(Api::response)
                .filter(entry -> entry.versions().contains(request.apiVersion()))
                .isPresent();
    }

    MessageTree explain(byte[] frame) {
        return explain(frame, request.apiVersion());
    }

    MessageTree explain(byte[] frame, int version) {
        return explainers.of(registry, frame.length).response(ByteBuffer.wrap(frame), request.apiKey(), version);
    }

    /** Names the response at the start of a sentence. Pages list the remarks on all frames together. */
    String subject() {
        return "The response to " + api() + " v" + request.apiVersion() + " (correlation id " + request.correlationId()
                + ")";
    }

    private String api() {
        return registry.api(request.apiKey()).map(Api::name).orElseThrow();
    }

    /** Returns a frame with {@code removed} bytes at an offset replaced by {@code inserted} zeros, and a correct size prefix. */
    static byte[] splice(byte[] frame, int offset, int removed, int inserted) {
        byte[] result = new byte[frame.length - removed + inserted];
        System.arraycopy(frame, 0, result, 0, offset);
        System.arraycopy(frame, offset + removed, result, offset + inserted, frame.length - offset - removed);
        ByteBuffer.wrap(result).putInt(result.length - Integer.BYTES);
        return result;
    }

    static boolean hasCorrectSize(byte[] frame) {
        return frame.length >= Integer.BYTES && BigEndian.getInt(frame, 0) == frame.length - Integer.BYTES;
    }
}

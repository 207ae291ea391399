package dev.wirecord.explorer.input;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.explain.MessageTree;
import dev.wirecord.explorer.input.detect.ByteChannel;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/** Explains consecutive frames as responses of the API and version that the user has specified. */
public final class ResponseFrames implements Iterator<Recognition> {

    private static final int SIZE_PREFIX = Integer.BYTES;

    private final CodecRegistry registry;
    private final boolean isOlder;
    private final MessageSequence.Explainers explainers;
    private final int apiKey;
    private final int version;
    private final ByteChannel channel;

    /**
     * Creates the iterator, which has at least one element.
     *
     * @param registry the registry that has the response
     * @param isOlder whether that is the registry of an older Kafka
     */
    public ResponseFrames(
            CodecRegistry registry,
            boolean isOlder,
            MessageSequence.Explainers explainers,
            MessageSchema response,
            int version,
            byte[] bytes) {
        this.registry = registry;
        this.isOlder = isOlder;
        this.explainers = explainers;
        this.apiKey = response.apiKey();
        this.version = version;
        this.channel = ByteChannel.of(bytes);
    }

    @Override
    public boolean hasNext() {
        return !channel.isOver();
    }

    @Override
    public Recognition next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        String name =
                "a response frame of " + registry.api(apiKey).orElseThrow().name() + " v" + version;
        byte[] frame = channel.frame();
        MessageTree tree = explain(frame);
        Recognition found;
        if (tree.isSound()) {
            channel.skip(frame.length);
            found = new Recognition(name, tree, List.of());
        } else {
            byte[] malformed = channel.takeMalformed();
            found = new Recognition(name, explain(malformed), advice(malformed)).covering(malformed.length);
        }
        return isOlder ? found.advised(MessageSequence.OLDER) : found;
    }

    private List<String> advice(byte[] malformed) {
        byte[] framed = ByteBuffer.allocate(SIZE_PREFIX + malformed.length)
                .putInt(malformed.length)
                .put(malformed)
                .array();
        return explain(framed).isSound()
                ? List.of("The size prefix is missing: prepend the size as an int32.")
                : Recognizer.advice(registry, malformed);
    }

    private MessageTree explain(byte[] frame) {
        return explainers.of(registry, frame.length).response(ByteBuffer.wrap(frame), apiKey, version);
    }
}

package dev.wirecord.explain;

import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.error.UnknownApiException;
import dev.wirecord.error.UnsupportedVersionException;
import dev.wirecord.frame.CancelApi;
import dev.wirecord.frame.HeaderVersions;
import dev.wirecord.io.ReadLimits;
import dev.wirecord.io.ReadProfile;
import dev.wirecord.record.DecompressionLimits;
import dev.wirecord.record.Record;
import dev.wirecord.schema.MessageSchema;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Explains bytes: what they are as a message, part by part. Bytes that are no such message are explained as far as they
 * go; {@link MessageTree#failure} then says what is wrong, and the tree shows where. Memory follows the bytes that are
 * there, whatever they claim.
 *
 * <p>It works from schemas alone. Codecs, which work from records, read the same values from the same bytes and refuse
 * the same bytes for the same reason. Immutable and safe for use by many threads.
 */
public final class Explainer {

    /** 4 MiB: more records than anybody reads, since a node takes a hundred times the memory of a small record. */
    private static final DecompressionLimits DECOMPRESSION =
            new DecompressionLimits(4 * DecompressionLimits.FREE_BYTES, DecompressionLimits.DEFAULT.maxRatio());

    private final Settings settings;

    /** Explains messages of the registry as codecs read them: strictly and within the default limits. */
    public Explainer(CodecRegistry registry) {
        this(registry, ReadProfile.STRICT, ReadLimits.DEFAULT);
    }

    /** Explains messages of the registry as codecs read them with that profile and those limits. */
    public Explainer(CodecRegistry registry, ReadProfile profile, ReadLimits limits) {
        this(registry, profile, limits, DECOMPRESSION);
    }

    /**
     * Explains messages of the registry as codecs read them with that profile and those limits.
     *
     * @param decompression how much the compressed batches of one message may decompress to, all together; other
     *     explainers allow 4 MiB. A batch that goes beyond is shown as the compressed bytes, with an error
     */
    public Explainer(
            CodecRegistry registry, ReadProfile profile, ReadLimits limits, DecompressionLimits decompression) {
        this(new Settings(
                Objects.requireNonNull(registry, "registry"),
                new KnownMessages(registry),
                Objects.requireNonNull(profile, "profile"),
                Objects.requireNonNull(limits, "limits"),
                Objects.requireNonNull(decompression, "decompression"),
                Integer.MAX_VALUE,
                null,
                null,
                null));
    }

    private Explainer(Settings settings) {
        this.settings = settings;
    }

    /**
     * This explainer for long messages that people read: of every list, be it an array, the records of a batch or
     * unknown tagged fields, it shows the beginning, the end, and in between the elements with something wrong in them.
     * For each run of others there is one {@link NodeKind#PART}, named {@code "..."}, whose value is how many they are.
     * They are missing in the values, too. {@link ByteGrid#of(MessageTree, int)} does the same with the bytes.
     *
     * @param elements how many elements are shown at the beginning, and as many at the end; 1 or more
     */
    public Explainer abridged(int elements) {
        if (elements < 1) {
            throw new IllegalArgumentException("elements must be at least 1, but was " + elements);
        }
        return new Explainer(settings.withAtEachEnd(elements));
    }

    /**
     * Returns an explainer that keeps only the list elements that overlap a window or contain an error, so that the size of
     * a tree depends on the window and not on the message. Each run of other elements becomes one {@link NodeKind#PART}
     * named {@code "..."}. Its value is a {@link TreeWindow.Omitted}, which also replaces them in the value of an array. The
     * window takes precedence over {@link #abridged}.
     */
    public Explainer within(TreeWindow window) {
        return new Explainer(settings.withWindow(Objects.requireNonNull(window, "window")));
    }

    /**
     * Returns an explainer that decodes record keys and values in the encoding of {@link
     * dev.wirecord.codec.MessageCodec#encodeWithVersion}. Both functions receive the topic name, or the topic id in
     * Kafka's base64 form if the message has no name. They must be thread-safe if the explainer is shared.
     *
     * <p>A key or value that does not match its schema is not a failure of its batch. Its node keeps the raw bytes and has
     * an empty {@link NodeKind#PART} child named {@code decodeError}, whose note is the reason. For such a record, {@link
     * #key} and {@link #value} return a tree without fields, with the reason as its {@link MessageTree#failure}.
     *
     * @param keys returns the schema of a topic's keys, if there is one
     * @param values returns the schema of a topic's values, if there is one
     */
    public Explainer withRecordSchemas(
            Function<String, Optional<MessageSchema>> keys, Function<String, Optional<MessageSchema>> values) {
        return new Explainer(settings.withRecordSchemas(
                new RecordSchemas(Objects.requireNonNull(keys, "keys"), Objects.requireNonNull(values, "values"))));
    }

    /**
     * Returns an explainer that decodes a record value with the schema that its header {@code wirecord.value.type} names, in
     * the way of {@link #withRecordSchemas}. Like the serde, it ignores the header in topics whose names end with {@code
     * -changelog}.
     *
     * <p>A schema from {@link #withRecordSchemas} takes precedence. If the header contradicts it, the value's node has an empty
     * {@link NodeKind#PART} child named {@code typeMismatch}, whose note describes that. {@link #value} returns the same text as
     * the note of its root.
     *
     * @param schemas returns the schema for the name in a header, if there is one; the name is untrusted input
     */
    public Explainer withTypeHeader(Function<String, Optional<MessageSchema>> schemas) {
        return new Explainer(settings.withHeaderSchemas(Objects.requireNonNull(schemas, "schemas")));
    }

    /**
     * Explains a request with its size prefix, from the buffer's position, which stays where it is. Bytes after the
     * frame are left alone.
     */
    public MessageTree request(ByteBuffer bytes) {
        return FrameExplanation.ofFrame(settings, bytes).request();
    }

    /**
     * Explains a response with its size prefix, from the buffer's position, which stays where it is. Bytes after the
     * frame are left alone. An ApiVersions response that makes sense in version 0 alone is explained in that version
     * (KIP-511).
     *
     * @param apiKey the key of the request that is answered; a response does not say
     * @param version the version of the request that is answered
     * @throws UnknownApiException when the registry has no response of that key
     * @throws UnsupportedVersionException when the response does not have that version
     */
    public MessageTree response(ByteBuffer bytes, int apiKey, int version) {
        MessageTree tree = responseAt(bytes, apiKey, version);
        if (!tree.isSound() && HeaderVersions.mayBeAnsweredInVersion0(apiKey, version)) {
            MessageTree fallback = responseAt(bytes, apiKey, 0);
            return fallback.isSound() ? fallback : tree;
        }
        return tree;
    }

    private MessageTree responseAt(ByteBuffer bytes, int apiKey, int version) {
        MessageSchema schema = CancelApi.registryFor(apiKey, settings.registry())
                .response(apiKey, version)
                .codec()
                .schema();
        return FrameExplanation.ofFrame(settings, bytes).response(schema, version);
    }

    /**
     * Explains a body without size prefix and header: what remains in the buffer, whose position stays where it is.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public MessageTree body(MessageSchema schema, int version, ByteBuffer bytes) {
        schema.requireVersion(version);
        return FrameExplanation.ofAll(settings, bytes).body(schema, version);
    }

    /**
     * Explains a body without size prefix and header.
     *
     * @throws UnsupportedVersionException when the message does not have that version
     */
    public MessageTree body(MessageSchema schema, int version, byte[] bytes) {
        return body(schema, version, ByteBuffer.wrap(bytes));
    }

    /**
     * Explains record batches that no message carries, as segments of logs have them: what remains in the buffer, whose
     * position stays where it is. What is wrong with one is a failure of its node.
     *
     * @param topic the name of their topic: in those of Kafka's own, keys and values are messages. It may be empty
     */
    public MessageTree batches(ByteBuffer batches, String topic) {
        return new RecordsExplanation(settings, topic).batches(batches);
    }

    /**
     * Explains the key of a record that is a message of Kafka's own, with the type or the version before it.
     *
     * @param topic the name of its topic, which may be empty; for control records it does not matter
     * @return nothing when the key is null or something else
     * @see #withRecordSchemas
     */
    public Optional<MessageTree> key(Record record, String topic) {
        return new RecordsExplanation(settings, topic).key(record);
    }

    /**
     * Explains the value of a record that is a message of Kafka's own, with the version before it.
     *
     * @param topic the name of its topic, which may be empty; for control records it does not matter
     * @return nothing when the value is null or something else
     * @see #withRecordSchemas
     */
    public Optional<MessageTree> value(Record record, String topic) {
        return new RecordsExplanation(settings, topic).value(record);
    }
}

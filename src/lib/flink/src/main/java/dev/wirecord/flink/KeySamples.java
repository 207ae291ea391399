package dev.wirecord.flink;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.explain.ValueReader;
import dev.wirecord.schema.MessageSchema;
import dev.wirecord.schema.Versions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.flink.core.memory.DataInputView;
import org.apache.flink.core.memory.DataOutputView;

/**
 * Sample values with their hash codes. A snapshot stores them, so that a restore can see whether the running job gives the
 * same keys other hash codes, whatever the cause is. Immutable and thread-safe.
 */
final class KeySamples {

    /** The samples of a snapshot in format 1. */
    static final KeySamples NONE = new KeySamples(List.of());

    // Every snapshot of the record has the samples, also where it is no key, so they must stay small.
    private static final int MAX_ATTEMPTS = 28;
    private static final int MAX_BYTES = 4096;

    @SuppressWarnings("ArrayRecordComponent") // never compared or hashed
    private record Sample(byte[] bytes, int hash) {}

    private final List<Sample> samples;

    private KeySamples(List<Sample> samples) {
        this.samples = samples;
    }

    /** Returns the samples that the record's constructors accept; there may be none. */
    static KeySamples of(MessageCodec<?> codec, Versions versions) {
        Samples series = new Samples(codec.schema());
        List<Sample> samples = new ArrayList<>();
        int size = 0;
        for (int i = 0; i < MAX_ATTEMPTS && size < MAX_BYTES; i++) {
            try {
                byte[] bytes = series.next(versions.highest() - i % (versions.highest() - versions.lowest() + 1));
                samples.add(new Sample(bytes, hashOf(codec, bytes)));
                size += bytes.length;
            } catch (RuntimeException | AssertionError e) {
                // A rejected sample must not fail the checkpoint.
            }
        }
        return new KeySamples(List.copyOf(samples));
    }

    private static int hashOf(MessageCodec<?> codec, byte[] bytes) {
        // A copy, because components of the value can be views of the array.
        return codec.decodeWithVersion(bytes.clone()).hashCode();
    }

    /** Returns whether the codec's record has another hash code for a sample that it accepts. */
    boolean differIn(MessageCodec<?> codec) {
        return samples.stream().anyMatch(sample -> {
            try {
                return hashOf(codec, sample.bytes()) != sample.hash();
            } catch (RuntimeException | AssertionError rejectedByAStricterConstructor) {
                return false;
            }
        });
    }

    /** Returns whether every sample is valid in a schema. This runs no constructor, so it compares only the layout. */
    boolean fit(MessageSchema schema) {
        try {
            for (Sample sample : samples) {
                ByteBuffer bytes = ByteBuffer.wrap(sample.bytes());
                int version = bytes.getShort();
                ValueReader.read(schema, version, bytes);
            }
            return true;
        } catch (KafkaCodecException e) {
            return false;
        }
    }

    /** Returns whether the codec adds a tag to a sample that it rewrites, as for a new primitive of an event by name. */
    <T> boolean gainTagsIn(MessageCodec<T> codec, SortedMap<String, String> storedLayout) {
        return samples.stream().anyMatch(sample -> {
            try {
                int version = ByteBuffer.wrap(sample.bytes()).getShort();
                byte[] rewritten = codec.at(version)
                        .encode(codec.decodeWithVersion(sample.bytes().clone()));
                return WireLayout.hasNewTag(
                        codec.schema(),
                        version,
                        ValueReader.read(codec.schema(), version, ByteBuffer.wrap(rewritten)),
                        storedLayout);
            } catch (RuntimeException | AssertionError rejectedByAStricterConstructor) {
                return false;
            }
        });
    }

    /** Decodes the first sample with the codec that accepted it. */
    <T> Optional<T> first(MessageCodec<T> codec) {
        return samples.stream()
                .findFirst()
                .map(sample -> codec.decodeWithVersion(sample.bytes().clone()));
    }

    void write(DataOutputView out) throws IOException {
        out.writeInt(samples.size());
        for (Sample sample : samples) {
            out.writeInt(sample.bytes().length);
            out.write(sample.bytes());
            out.writeInt(sample.hash());
        }
    }

    static KeySamples read(DataInputView in) throws IOException {
        List<Sample> samples = new ArrayList<>();
        for (int count = in.readInt(); count > 0; count--) {
            byte[] bytes = new byte[in.readInt()];
            in.readFully(bytes);
            samples.add(new Sample(bytes, in.readInt()));
        }
        return new KeySamples(List.copyOf(samples));
    }
}

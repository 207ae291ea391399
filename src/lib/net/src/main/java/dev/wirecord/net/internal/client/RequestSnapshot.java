package dev.wirecord.net.internal.client;

import dev.wirecord.codec.ApiVersionRange;
import dev.wirecord.codec.CodecRegistry;
import dev.wirecord.codec.MessageCodec;
import dev.wirecord.codec.VersionedCodec;
import dev.wirecord.error.KafkaCodecException;
import dev.wirecord.net.internal.StaleCodecs;
import dev.wirecord.schema.Versions;
import java.util.Arrays;
import java.util.List;

/**
 * Keeps a request until the versions of its connection are known. The caller may reuse the request's arrays, buffers and lists
 * as soon as {@code send} has returned.
 */
final class RequestSnapshot<T> {

    private final VersionedCodec<T> codec;
    private final T original;
    private final T copy;

    private RequestSnapshot(MessageCodec<T> codec, int version, Object request) {
        this.codec = codec.at(version);
        this.original = codec.recordType().cast(request);
        this.copy = this.codec.copy(original);
    }

    /**
     * Copies a request, in the version that is best for it.
     *
     * @throws KafkaCodecException if no version can carry it
     */
    static RequestSnapshot<?> of(Object request, CodecRegistry registry) {
        MessageCodec<?> codec = registry.codec(request.getClass());
        int version = registry.negotiate(List.of(new ApiVersionRange(codec.apiKey(), 0, Versions.MAX)))
                .bestFor(request);
        // The copy is made by encoding and decoding.
        StaleCodecs.checkEncoding(codec, request, version);
        StaleCodecs.checkDecoding(codec);
        return new RequestSnapshot<>(codec, version, request);
    }

    /** Returns the record to send on a connection. */
    Object recordFor(SocketClient client) {
        try {
            // Another version can have a field that the copy lacks, such as a topic's name in place of its id.
            boolean needsOriginal = client.versionFor(original) != codec.version()
                    && Arrays.equals(codec.encode(original), codec.encode(copy));
            return needsOriginal ? original : copy;
        } catch (RuntimeException e) {
            // The caller has changed the original, or there is no common version, which sending the copy reports.
            return copy;
        }
    }
}

package dev.wirecord.explorer.older;

import dev.wirecord.codec.Api;
import dev.wirecord.codec.CodecRegistry;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Looks up messages that current Kafka no longer supports. */
public final class OlderKafka {

    /** The last release before 4.0 dropped what brokers older than 2.1 speak. */
    public static final String RELEASE = "3.9";

    private static final int API_KEY = Integer.BYTES;
    private static final int VERSION = API_KEY + Short.BYTES;

    private OlderKafka() {}

    /** Reads the schemas when they are needed first. */
    private static final class Holder {

        static final CodecRegistry REGISTRY = CodecRegistry.of(new OlderCodecs());
    }

    /** The requests and responses of Kafka 3.9 that have versions which today's lack. */
    public static CodecRegistry registry() {
        return Holder.REGISTRY;
    }

    /**
     * The messages of Kafka 3.9, if they have a version of an API that others lack.
     *
     * @param today the others
     */
    public static Optional<CodecRegistry> with(CodecRegistry today, int apiKey, int version) {
        return has(today, apiKey, version)
                        || !has(Holder.REGISTRY, apiKey, version)
                        || isAnother(today.api(apiKey), Holder.REGISTRY.api(apiKey))
                ? Optional.empty()
                : Optional.of(Holder.REGISTRY);
    }

    /** Whether somebody has an API of their own under that key. */
    private static boolean isAnother(Optional<Api> today, Optional<Api> older) {
        return today.isPresent() && !today.map(Api::name).equals(older.map(Api::name));
    }

    /**
     * The messages of Kafka 3.9, if they have the request at an offset and others lack it. A frame that was cut off is not
     * taken for one of theirs: its first bytes may as well be something else.
     *
     * @param today the others
     * @param bytes a frame with its size prefix, or what may be one
     */
    public static Optional<CodecRegistry> withRequest(CodecRegistry today, byte[] bytes, int offset) {
        ByteBuffer frame = ByteBuffer.wrap(bytes, offset, bytes.length - offset).slice();
        boolean isWhole = frame.limit() >= VERSION + Short.BYTES
                && frame.getInt(0) >= VERSION
                && frame.getInt(0) <= frame.limit() - API_KEY;
        return isWhole ? with(today, frame.getShort(API_KEY), frame.getShort(VERSION)) : Optional.empty();
    }

    private static boolean has(CodecRegistry registry, int apiKey, int version) {
        return registry.api(apiKey)
                .flatMap(Api::request)
                .filter(request -> request.versions().contains(version))
                .isPresent();
    }
}

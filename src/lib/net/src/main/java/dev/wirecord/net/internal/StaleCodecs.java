package dev.wirecord.net.internal;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.kafka.KafkaCodecs;
import dev.wirecord.stale.StaleCodec;
import org.jspecify.annotations.Nullable;

/** Runs the {@link StaleCodec} check on the user's requests and responses. */
public final class StaleCodecs {

    private static final String CATALOG_PACKAGE = KafkaCodecs.class.getPackageName();

    private StaleCodecs() {}

    /**
     * Checks that a codec swaps no values when it decodes.
     *
     * @throws IllegalStateException if it does
     */
    public static void checkDecoding(MessageCodec<?> codec) {
        String swap = find(codec) == null ? null : StaleCodec.swap(codec);
        if (swap != null) {
            throw new IllegalStateException(swap);
        }
    }

    /**
     * Checks that a codec loses no value of a record when it encodes.
     *
     * @throws IllegalStateException if it does
     */
    public static void checkEncoding(MessageCodec<?> codec, Object record, int version) {
        StaleCodec stale = find(codec);
        if (stale != null) {
            stale.requireComplete(record, version);
        }
    }

    /** Returns what has changed in a codec's classes, or null if they match it. */
    public static @Nullable StaleCodec find(MessageCodec<?> codec) {
        // The catalog has its records in one jar with their codecs. Reflection would only delay the first request.
        return codec.recordType().getPackageName().equals(CATALOG_PACKAGE) ? null : StaleCodec.of(codec);
    }
}

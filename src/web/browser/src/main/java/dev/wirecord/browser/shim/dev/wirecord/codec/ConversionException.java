package dev.wirecord.browser.shim.dev.wirecord.codec;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.ByteReader;

/** Skips the search for the path of a failed conversion. Only generated codecs convert Java types, and the script has none. */
final class ConversionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private ConversionException() {}

    boolean namesFieldOf(MessageCodec<?> codec) {
        return false;
    }

    RuntimeException whileReading(MessageCodec<?> codec, int version, ByteReader again, int end, boolean isInDefault) {
        return this;
    }

    <T> RuntimeException whileWriting(MessageCodec<T> codec, int version, T message) {
        return this;
    }
}

package dev.wirecord.browser.shim.dev.wirecord.codec;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.io.ByteReader;

/** Adds no context: the script decodes only headers, whose constructors reject nothing. */
final class DecodingContext {

    private DecodingContext() {}

    static RuntimeException addTo(
            RuntimeException error, MessageCodec<?> codec, int version, ByteReader again, int end) {
        return error;
    }
}

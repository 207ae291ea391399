package dev.wirecord.browser.shim.dev.wirecord.codec;

import dev.wirecord.codec.MessageCodec;
import dev.wirecord.error.InvalidValueException;

/** Omits the advice for a null. The script uses codecs only to write headers, which it creates itself. */
final class NullValueError {

    private NullValueError() {}

    static RuntimeException withAdvice(InvalidValueException error, MessageCodec<?> codec, int version) {
        return error;
    }
}

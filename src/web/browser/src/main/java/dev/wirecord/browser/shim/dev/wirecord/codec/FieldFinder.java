package dev.wirecord.browser.shim.dev.wirecord.codec;

import dev.wirecord.codec.MessageCodec;
import org.jspecify.annotations.Nullable;

/** Skips the search for the path of a rejected value. The script uses codecs only to write headers, which are flat. */
final class FieldFinder {

    private FieldFinder() {}

    static <T> @Nullable String find(
            RuntimeException error, @Nullable String field, MessageCodec<T> codec, int version, T value) {
        return field;
    }

    static <T> String findIn(String struct, String field, MessageCodec<T> codec, int version, T value) {
        return field;
    }

    static @Nullable String refusedStruct(RuntimeException error, MessageCodec<?> codec) {
        return null;
    }
}

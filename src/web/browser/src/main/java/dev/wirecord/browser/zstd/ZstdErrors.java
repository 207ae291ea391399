package dev.wirecord.browser.zstd;

import java.io.IOException;

/** What is wrong with compressed bytes, in the words of zstd. */
final class ZstdErrors {

    private ZstdErrors() {}

    static IOException corrupt() {
        return new IOException("Data corruption detected");
    }

    static IOException tooShort() {
        return new IOException("Src size is incorrect");
    }

    static IOException noCode() {
        return new IOException("Dictionary is corrupted");
    }

    static IOException truncated() {
        return new IOException("Truncated source");
    }

    static IOException noFrame() {
        return new IOException("Unknown frame descriptor");
    }

    static IOException unsupported() {
        return new IOException("Unsupported frame parameter");
    }

    static IOException tooLarge() {
        return new IOException("Frame requires too much memory for decoding");
    }

    static IOException needsDictionary() {
        return new IOException("Dictionary mismatch");
    }

    static IOException wrongChecksum() {
        return new IOException("Restored data doesn't match checksum");
    }
}

package dev.wirecord.browser.shim.dev.wirecord.io;

/** Declines every string, so that writers use {@code String.getBytes}. The original is faster only on the JVM. */
final class TextEncoder {

    int put(String value, byte[] bytes, int start) {
        return -1;
    }
}

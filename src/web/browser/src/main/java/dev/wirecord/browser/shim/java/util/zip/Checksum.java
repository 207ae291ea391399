package dev.wirecord.browser.shim.java.util.zip;

import java.nio.ByteBuffer;

/** As {@link java.util.zip.Checksum}; TeaVM's lacks what takes a buffer. */
public interface Checksum {

    void update(int value);

    long getValue();

    void reset();

    default void update(byte[] bytes) {
        update(bytes, 0, bytes.length);
    }

    default void update(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            update(bytes[i]);
        }
    }

    default void update(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            update(bytes.get());
        }
    }
}

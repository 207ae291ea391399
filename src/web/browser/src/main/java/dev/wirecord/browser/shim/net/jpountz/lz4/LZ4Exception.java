package dev.wirecord.browser.shim.net.jpountz.lz4;

/** A block that is not LZ4. */
public final class LZ4Exception extends RuntimeException {

    private static final long serialVersionUID = 1L;

    LZ4Exception(String message) {
        super(message);
    }
}

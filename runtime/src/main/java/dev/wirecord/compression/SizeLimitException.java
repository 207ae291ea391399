package dev.wirecord.compression;

import java.io.IOException;

/** Thrown when compressed bytes, which may well be valid, decompress to more than the caller allows. */
public final class SizeLimitException extends IOException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception for a limit in bytes. */
    public SizeLimitException(int maxBytes) {
        super("decompressed size exceeds the limit of " + maxBytes + " bytes");
    }

    /** Creates the exception for a limit that needs another description. */
    public SizeLimitException(String message) {
        super(message);
    }
}

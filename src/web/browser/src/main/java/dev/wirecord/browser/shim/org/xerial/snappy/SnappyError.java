package dev.wirecord.browser.shim.org.xerial.snappy;

/** The error that the runtime catches from snappy-java. The script's decompressor never throws it. */
public final class SnappyError extends Error {

    private static final long serialVersionUID = 1L;

    private SnappyError() {}
}

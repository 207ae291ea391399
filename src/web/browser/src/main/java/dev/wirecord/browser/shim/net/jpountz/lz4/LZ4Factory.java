package dev.wirecord.browser.shim.net.jpountz.lz4;

/** Has what decompresses, and nothing else. */
public final class LZ4Factory {

    private static final LZ4Factory ONE = new LZ4Factory();

    private LZ4Factory() {}

    public static LZ4Factory fastestInstance() {
        return ONE;
    }

    public LZ4SafeDecompressor safeDecompressor() {
        return new LZ4SafeDecompressor();
    }
}

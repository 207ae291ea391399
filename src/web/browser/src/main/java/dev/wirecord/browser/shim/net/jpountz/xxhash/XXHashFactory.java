package dev.wirecord.browser.shim.net.jpountz.xxhash;

/** Has the one hash that LZ4 frames need. */
public final class XXHashFactory {

    private static final XXHashFactory ONE = new XXHashFactory();

    private XXHashFactory() {}

    public static XXHashFactory fastestInstance() {
        return ONE;
    }

    public XXHash32 hash32() {
        return new XXHash32();
    }
}

package dev.wirecord.browser.shim.dev.wirecord.compression;

/** Does nothing, because the script has no Java modules. */
final class SnappyModule {

    private SnappyModule() {}

    static void addReads() {}
}

package dev.wirecord.compression;

/**
 * Makes snappy-java accessible on the module path under either of its module names. Version 1.1.10.9 renamed the module
 * from {@code snappy.java} to {@code org.xerial.snappy}. A module descriptor cannot require both, because they have the
 * same packages.
 */
final class SnappyModule {

    private SnappyModule() {}

    /** Lets the runtime's module read the module that contains snappy-java. */
    static void addReads() {
        try {
            // A class literal would fail the access check until the module is readable.
            Class<?> snappy = Class.forName("org.xerial.snappy.Snappy", false, SnappyModule.class.getClassLoader());
            SnappyModule.class.getModule().addReads(snappy.getModule());
        } catch (ClassNotFoundException e) {
            // The first call of the library reports that it is missing, unless an obfuscator has only renamed it.
        }
    }
}

package dev.wirecord.processor.emit;

/**
 * The sizes above which a codec is split to stay within the limits of a class file. They are not final, so that the property
 * tests can split small codecs; the processor never changes them.
 */
final class SizeThresholds {

    // A field or struct takes up to 70 of the 65,535 bytes of createSchema, and fewer of a class's 65,535 constants.
    static int maxUnsplitEntries = 800;

    // A case of a sealed type takes up to 40 bytes, and one method checks up to 50 fields.
    static int maxInlineCases = 30;

    private SizeThresholds() {}
}

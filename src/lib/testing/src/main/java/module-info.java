/** Round-trip checks for codecs, independent of any test framework. */
module dev.wirecord.testing {
    exports dev.wirecord.testing;

    requires transitive dev.wirecord.runtime;
    requires static org.jspecify;
}

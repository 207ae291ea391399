/** A JUnit 5 extension for the mock broker, with fault injection. */
module dev.wirecord.junit {
    requires java.management;
    requires static org.jspecify;
    requires transitive dev.wirecord.net;
    requires transitive org.junit.jupiter.api;

    exports dev.wirecord.junit;

    // JUnit instantiates the package-private extension behind @FaultSweep.
    opens dev.wirecord.junit to
            org.junit.platform.commons;
}

package dev.wirecord.upgrade;

/** The source directories that contain tables, relative to the repository root. */
final class Sources {

    static final String RUNTIME = "runtime/src/main/java/dev/wirecord/";
    static final String NET = "src/lib/net/src/main/java/dev/wirecord/net/";
    static final String JUNIT = "src/lib/junit/src/main/java/dev/wirecord/junit/";
    static final String TESTS = "src/it/upgrade/src/test/java/dev/wirecord/upgrade/";

    private Sources() {}
}
